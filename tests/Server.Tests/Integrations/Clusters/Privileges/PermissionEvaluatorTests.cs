using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class PermissionEvaluatorTests
{
    [Fact]
    public void An_auditor_on_the_root_path_lacks_no_privileges()
    {
        var access = Evaluate(("/", "Sys.Audit", true), ("/", "VM.Audit", true), ("/", "Datastore.Audit", true));

        Assert.Empty(access.Missing);
        Assert.Empty(access.FixCommands);
    }

    [Fact]
    public void A_token_without_privileges_gets_the_command_that_grants_them()
    {
        var access = Evaluate();

        Assert.Equal((false, false, false), (access.CanSeeNodes, access.CanSeeGuests, access.CanSeeStorage));
        Assert.Equal(["Sys.Audit", "VM.Audit", "Datastore.Audit"], access.Missing);
        Assert.Equal(
            ["pveum acl modify / --roles PVEAuditor --users mon@pve --tokens 'mon@pve!jarvis'"],
            access.FixCommands
        );
    }

    [Fact]
    public void Sys_Audit_on_nodes_alone_is_not_enough_to_read_quorum() =>
        Assert.Equal(
            ["Sys.Audit"],
            Evaluate(
                ("/nodes", "Sys.Audit", true),
                ("/vms", "VM.Audit", true),
                ("/storage", "Datastore.Audit", true)
            ).Missing
        );

    [Fact]
    public void A_privilege_that_does_not_propagate_from_the_root_is_not_enough() =>
        Assert.Equal(
            ["VM.Audit"],
            Evaluate(("/", "Sys.Audit", true), ("/", "VM.Audit", false), ("/", "Datastore.Audit", true)).Missing
        );

    private static AccessView Evaluate(params (string Path, string Privilege, bool Propagates)[] granted) =>
        PermissionEvaluator.Evaluate(
            granted
                .GroupBy(h => h.Path)
                .ToDictionary(
                    g => g.Key,
                    g => (IReadOnlyDictionary<string, bool>)g.ToDictionary(h => h.Privilege, h => h.Propagates)
                ),
            "mon@pve!jarvis"
        );
}
