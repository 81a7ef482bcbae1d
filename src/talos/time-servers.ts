/** Talos' time server if nothing else sets one. See Talos v1.14.0-rc.1, pkg/machinery/constants/constants.go. */
export const defaultTimeServer = "time.cloudflare.com";
