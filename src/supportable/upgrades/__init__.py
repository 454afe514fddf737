"""Says how to get from one release to another. Plans and `check --change` both ask `find_upgrade_path`."""
