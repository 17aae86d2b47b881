using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;

namespace Jarvis.Server.Tests.Operations.FormOptions;

public sealed class DeniedActionFinderTests
{
    [Theory]
    [InlineData(7)]
    [InlineData(8)]
    [InlineData(9)]
    public void The_management_role_lacks_only_the_optional_roles(int version)
    {
        var denied = Find(
            [.. ActionPrivileges.ForGuest(100, isVm: true, version), .. ActionPrivileges.ForNode("pve1", version)],
            ("/", [.. PrivilegeCatalog.GetManagePrivileges(version)])
        );

        string[] replication = version < 9 ? ["create_replication_job", "run_replication"] : [];
        string[] ha = [.. replication.Concat(["add_to_ha", "remove_from_ha"]).Order(StringComparer.Ordinal)];
        Assert.Equal(ha, denied.Take(ha.Length).Select(d => d.Tool));
        Assert.StartsWith("pveum role add JarvisHa ", denied[0].Commands[0], StringComparison.Ordinal);
        denied = [.. denied.Skip(ha.Length)];
        Assert.Equal(
            ["change_node_network", "delete_install_media", "download_image", "download_template", "upload_iso"],
            denied.Select(d => d.Tool)
        );
        Assert.Equal([new("Datastore.AllocateTemplate", "/storage")], denied[2].Missing);
        Assert.StartsWith("pveum role add JarvisDownloads ", denied[2].Commands[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Privileges_on_one_guest_and_one_storage_allow_only_that_guest()
    {
        (string, string[])[] grants =
        [
            ("/", ["VM.Audit"]),
            ("/vms/100", ["VM.Backup"]),
            ("/storage/nfs", ["Datastore.AllocateSpace"]),
        ];

        Assert.DoesNotContain(Find(ActionPrivileges.ForGuest(100, isVm: true, 9), grants), d =>
            d.Tool == "backup_guest"
        );
        var denied = Assert.Single(Find(ActionPrivileges.ForGuest(101, isVm: true, 9), grants), d =>
            d.Tool == "backup_guest"
        );
        Assert.Equal("The API token jarvis@pve!jarvis lacks VM.Backup on /vms/101.", denied.Reason);
    }

    private static IReadOnlyList<DeniedAction> Find(
        IReadOnlyList<ActionRequirements> actions,
        params (string Path, string[] Privileges)[] grants
    ) =>
        DeniedActionFinder
            .Find(
                actions,
                grants.ToDictionary(
                    g => g.Path,
                    IReadOnlyDictionary<string, bool> (g) => g.Privileges.ToDictionary(p => p, _ => true)
                ),
                PrivilegeCatalog.TokenId
            )
            .Actions;
}
