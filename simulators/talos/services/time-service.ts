/** time.TimeService: the node asks a time server. */
import { timestampFromDate } from "@bufbuild/protobuf/wkt";
import { Code, ConnectError, type ServiceImpl } from "@connectrpc/connect";
import type { TimeService } from "../../../src/adapters/talos/proto/time/time_pb.ts";
import type { Machine } from "../state/machine.ts";
import { whyNoTime } from "../state/way-out.ts";

export function createTimeService(machine: Machine): ServiceImpl<typeof TimeService> {
  return {
    timeCheck: ({ server }) => {
      if (server === "") throw new ConnectError("ntp server is required", Code.InvalidArgument);
      const error = whyNoTime(machine, server);
      if (error !== undefined) throw new ConnectError(`error querying NTP server "${server}": ${error}`, Code.Unknown);

      const now = timestampFromDate(machine.clock.now());
      return { messages: [{ server, localtime: now, remotetime: now }] };
    },
  };
}
