rewritten:
  hyper-v-hosts.within-life-cycle: ["058737fd5c5f", "c42d3b21eb71"]
  hyper-v-hosts.past-paid-updates: ["4ee14942589b", "203d2ed9eb70"]
