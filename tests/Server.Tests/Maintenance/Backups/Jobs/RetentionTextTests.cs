using Jarvis.Maintenance.Backups;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class RetentionTextTests
{
    [Theory]
    [InlineData(null, "all backups")]
    [InlineData("keep-all=1", "all backups")]
    [InlineData("keep-last=1", "the last backup")]
    [InlineData("keep-weekly=4,keep-daily=7", "7 daily and 4 weekly backups")]
    [InlineData("keep-last=3,keep-daily=0,keep-weekly=2,keep-yearly=1", "the last 3, 2 weekly and 1 yearly backups")]
    public void A_retention_is_described_in_words(string? setting, string expected) =>
        Assert.Equal(expected, new BackupRetention(setting).ToString());
}
