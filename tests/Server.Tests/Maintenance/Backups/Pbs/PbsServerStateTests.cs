using Jarvis.Maintenance.Backups;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class PbsServerStateTests
{
    [Theory]
    [InlineData("pbs.example", null, null, true)]
    [InlineData("pbs.example", 8008, null, false)]
    [InlineData("other.example", null, "aa:bb", true)]
    [InlineData("pbs.example", null, "CC:DD", false)]
    public void A_storage_is_matched_by_certificate_if_it_has_one_and_otherwise_by_address(
        string server,
        int? port,
        string? fingerprint,
        bool expected
    )
    {
        var state = new PbsServerState("pbs", "pbs", new("https://pbs.example:8007"), "AA:BB");

        Assert.Equal(expected, state.Matches(server, port, fingerprint));
    }
}
