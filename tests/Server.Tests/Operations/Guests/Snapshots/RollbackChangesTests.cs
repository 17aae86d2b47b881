using Jarvis.Operations.Guests;
using Jarvis.Proxmox;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class RollbackChangesTests
{
    [Theory]
    [InlineData("cipassword", "**********", "$5$salt$hash", false)]
    [InlineData("cipassword", "**********", null, true)]
    [InlineData("lxc", "lxc.idmap: u 0 100000 65536", null, false)]
    [InlineData("lxc", null, "lxc.idmap: u 0 100000 65536", true)]
    public void A_setting_that_Proxmox_hides_on_one_side_is_no_change(
        string key,
        string? current,
        string? saved,
        bool isChange
    )
    {
        var changes = RollbackChanges.Create(CreateConfig(key, current), CreateConfig(key, saved));

        Assert.Equal(isChange, changes.Rows.Count > 0);
    }

    private static GuestConfig CreateConfig(string key, string? value)
    {
        Dictionary<string, string> settings = [];
        if (value is not null)
        {
            settings[key] = value;
        }

        return new(settings);
    }
}
