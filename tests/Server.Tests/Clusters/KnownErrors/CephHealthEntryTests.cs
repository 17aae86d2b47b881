using System.Text.Json;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Clusters.KnownErrors;
using Jarvis.Server.Clusters.Queries.Hardware;

namespace Jarvis.Server.Tests.Clusters.KnownErrors;

public sealed class CephHealthEntryTests
{
    [Theory]
    [InlineData(false, "The Ceph OSD osd.2 on pve3 is down.")]
    [InlineData(true, "The Ceph flag noout is set, which is usual during maintenance.")]
    public void The_cause_is_the_most_specific_check_that_is_not_muted(bool isMuted, string cause)
    {
        var health = JsonSerializer.Deserialize<CephHealth>(
            $$"""
            { "status": "HEALTH_WARN", "checks": {
              "OSDMAP_FLAGS": { "summary": { "message": "noout flag(s) set" }, "detail": [] },
              "OSD_DOWN": {
                "summary": { "message": "1 osds down" },
                "detail": [{ "message": "osd.2 (root=default,host=pve3) is down" }],
                "muted": {{(isMuted ? "true" : "false")}}
              }
            } }
            """,
            JsonSerializerOptions.Web
        )!;

        var messages = CephHealthChecks.Evaluate(health.Status!, health.Checks).Messages;

        Assert.Equal(cause, new ErrorCatalog().ExplainTask(LogScopes.Storage, messages)?.Cause);
    }
}
