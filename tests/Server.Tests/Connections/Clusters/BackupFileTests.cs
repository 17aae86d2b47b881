using Jarvis.Proxmox.Wire;
using Jarvis.Server.Backups.Inventory;

namespace Jarvis.Server.Tests.Clusters;

public sealed class BackupFileTests
{
    [Theory]
    [InlineData(long.MinValue)]
    [InlineData(long.MaxValue)]
    public void A_creation_time_out_of_range_is_unknown(long seconds) =>
        Assert.Null(new BackupFile("nfs", new StorageVolume { VolId = "nfs:backup/a", CTime = seconds }).CreatedAt);
}
