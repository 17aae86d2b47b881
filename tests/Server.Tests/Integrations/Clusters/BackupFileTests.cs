using Jarvis.Maintenance.Backups;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class BackupFileTests
{
    [Theory]
    [InlineData(long.MinValue)]
    [InlineData(long.MaxValue)]
    public void A_creation_time_out_of_range_is_unknown(long seconds) =>
        Assert.Null(new BackupFile("nfs", new StorageVolume { VolId = "nfs:backup/a", CTime = seconds }).CreatedAt);
}
