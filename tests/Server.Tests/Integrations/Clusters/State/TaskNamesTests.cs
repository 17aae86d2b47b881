using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class TaskNamesTests
{
    [Theory]
    [InlineData("vzdump", "102", "Backup of 102")]
    [InlineData("vzdump", "", "Backup")]
    [InlineData("qmstart", "103", "Start of 103")]
    [InlineData("vzstart", "103", "Start of 103")]
    [InlineData("qmigrate", "103", "Migration of 103")]
    [InlineData("vzmigrate", "103", "Migration of 103")]
    [InlineData("hamigrate", "103", "HA migration of 103")]
    [InlineData("qmmove", "103", "Disk move of 103")]
    [InlineData("srvrestart", "pveproxy", "Restart of pveproxy")]
    [InlineData("vncproxy", "web (100)", "Console session of web (100)")]
    [InlineData("aptupdate", "", "Update of package lists")]
    [InlineData("ceph-pool-new", "7", "ceph-pool-new 7")]
    [InlineData("qmnew", "", "qmnew")]
    public void A_task_type_has_a_display_name(string type, string target, string expected) =>
        Assert.Equal(expected, TaskNames.Describe(type, target));
}
