using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class CephHealthEntryTests
{
    private const string Flags = "'OSDMAP_FLAGS':{'summary':{'message':'noout,norebalance flag(s) set'},'detail':[]}";
    private const string Down = "'OSD_DOWN':{'detail':[{'message':'osd.2 (root=default,host=pve3) is down'}]";

    [Theory]
    [InlineData(Flags + "," + Down + "}", "The Ceph OSD osd.2 on pve3 is down.")]
    [InlineData(
        Flags + "," + Down + ",'muted':true}",
        "Ceph has noout,norebalance set, which is usual during maintenance."
    )]
    [InlineData(Down + "},'OSD_FULL':{'severity':'HEALTH_ERR'}", "A Ceph OSD or pool is full, which blocks writes.")]
    [InlineData(Flags + ",'MDS_ALL_DOWN':{'severity':'HEALTH_ERR'}", null)]
    [InlineData("'OSDMAP_FLAGS':{'summary':{'message':'pauserd,pausewr,noout flag(s) set'}}", null)]
    public void The_cause_is_the_worst_and_most_specific_check_that_is_not_muted(string json, string? cause)
    {
        var checks = JsonSerializer.Deserialize<Dictionary<string, CephCheck>>(
            $"{{{json.Replace('\'', '"')}}}",
            JsonSerializerOptions.Web
        );

        var messages = CephHealthChecks.Evaluate("HEALTH_WARN", checks).Messages;

        Assert.Equal(cause, new ErrorCatalog().ExplainTask(LogScopes.Storage, messages)?.Cause);
    }
}
