using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class OrphanedDiskPrivilegeTests
{
    [Theory]
    [InlineData("VM.Audit Datastore.Audit", false)]
    [InlineData("VM.Audit Datastore.Audit VM.Config.Disk", true)]
    [InlineData("VM.Audit Datastore.Allocate", true)]
    [InlineData("Datastore.Allocate", false)]
    public void The_check_needs_to_see_all_guests_and_all_disks(string privileges, bool expected)
    {
        var permissions = new Dictionary<string, IReadOnlyDictionary<string, bool>>
        {
            ["/"] = privileges.Split(' ').ToDictionary(p => p, _ => true),
        };

        Assert.Equal(expected, OrphanedDisks.CanFind(permissions, "tank"));
    }
}
