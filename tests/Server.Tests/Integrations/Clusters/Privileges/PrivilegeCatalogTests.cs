using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Simulator;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class PrivilegeCatalogTests
{
    private static readonly TokenSetup Catalog = PrivilegeCatalog.CreateSetup(null);

    [Fact]
    public void The_docs_have_the_same_commands_and_risks_as_the_wizard()
    {
        var page = DocumentedCommands.ReadPage();

        Assert.Equal(6, Catalog.Profiles.Count);
        Assert.All(Catalog.Profiles, profile =>
            Assert.Equal(
                string.Join('\n', profile.Commands),
                DocumentedCommands.Get(profile.Access, $"{profile.MajorVersion}")
            )
        );
        Assert.All(Catalog.Profiles.SelectMany(profile => profile.Extras), extra =>
        {
            Assert.Equal(string.Join('\n', extra.Commands), DocumentedCommands.Get(extra.Id));
            Assert.Contains($"### {extra.Title}\n", page, StringComparison.Ordinal);
            Assert.Contains(extra.Risk, page, StringComparison.Ordinal);
        });
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Each_version_accepts_its_commands_with_all_extras()
    {
        foreach (var profile in Catalog.Profiles)
        {
            await using var host = await SimulatorHost.StartAsync(
                new()
                {
                    SkipScheduledBackups = true,
                    Scenario = "three-nodes",
                    Version = $"{profile.MajorVersion}.4.1",
                    Listen = new(IPAddress.Loopback, 0),
                    PveumCommands = string.Join(
                        '\n',
                        profile.Commands.Concat(profile.Extras.SelectMany(extra => extra.Commands))
                    ),
                },
                TimeProvider.System,
                TestContext.Current.CancellationToken
            );

            Assert.StartsWith($"{Catalog.TokenId}=", host.PveumToken, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("7.4-20", 7)]
    [InlineData("8.4.21", 8)]
    [InlineData("9.2.11", 9)]
    [InlineData("6.4-15", 7)]
    [InlineData("10.0.1", 9)]
    [InlineData("unknown", null)]
    [InlineData(null, null)]
    public void A_version_selects_the_closest_supported_commands(string? version, int? expected) =>
        Assert.Equal(expected, PrivilegeCatalog.CreateSetup(version).MajorVersion);

    [Theory]
    [InlineData("mon@pve!api", "--users mon@pve --tokens 'mon@pve!api'")]
    [InlineData("o'hara@ad!api", @"--users 'o'\''hara@ad' --tokens 'o'\''hara@ad!api'")]
    [InlineData("$(id)@pve!api", "--users '$(id)@pve' --tokens '$(id)@pve!api'")]
    public void A_grant_names_the_user_and_the_token_and_quotes_them_for_the_shell(string tokenId, string expected) =>
        Assert.Equal($"pveum acl modify / --roles PVEAuditor {expected}", PveumCommands.Grant("PVEAuditor", tokenId));

    [Fact]
    public void Every_offer_of_Sys_Modify_states_its_access_to_VMs_and_backup_jobs()
    {
        var offers = Catalog
            .Profiles.SelectMany(profile =>
                profile
                    .Extras.Select(extra => (Text: extra.Risk, extra.Commands))
                    .Append((Text: profile.Description, profile.Commands))
            )
            .Where(offer => offer.Commands.Any(command => command.Contains("Sys.Modify", StringComparison.Ordinal)))
            .ToList();

        Assert.Equal(6, offers.Count);
        Assert.All(offers, offer =>
            Assert.Matches("deleting backup jobs.*stop any VM.*read its memory and write to its disks", offer.Text)
        );
    }

    [Fact]
    public void The_commands_for_a_partly_privileged_token_also_extend_an_existing_role()
    {
        var permissions = new Dictionary<string, IReadOnlyDictionary<string, bool>>
        {
            ["/"] = new Dictionary<string, bool> { ["VM.PowerMgmt"] = true },
        };
        var privileges = string.Join(' ', PrivilegeCatalog.GetManagePrivileges(8));

        Assert.Equal(
            [
                $"pveum role add JarvisManage --privs '{privileges}'",
                $"pveum role modify JarvisManage --privs '{privileges}' --append 1",
            ],
            TokenAccess.From(permissions, "8.4.1", "mon@pve!api").ManageCommands.Take(2)
        );
    }

    [Fact]
    public void A_token_of_an_earlier_release_still_manages_and_only_replication_names_its_privilege()
    {
        var granted = PrivilegeCatalog.GetManagePrivileges(8).ToDictionary(p => p, _ => true, StringComparer.Ordinal);
        var permissions = new Dictionary<string, IReadOnlyDictionary<string, bool>> { ["/"] = granted };

        var access = TokenAccess.From(permissions, "9.1.6", "mon@pve!api");
        var denial = PermissionDenial.ForPrivileges("mon@pve!api", "/vms/100", ["VM.Replicate"]);

        Assert.Equal("manage", access.Level);
        Assert.Empty(access.MissingToManage);
        Assert.Contains("lacks VM.Replicate on /vms/100", denial.Message, StringComparison.Ordinal);
        Assert.Contains("pveum role add Jarvis-VM.Replicate ", denial.Message, StringComparison.Ordinal);

        granted.Remove("VM.Migrate");
        Assert.Equal(
            ["VM.Migrate", "VM.Replicate"],
            TokenAccess.From(permissions, "9.1.6", "mon@pve!api").MissingToManage
        );
    }

    [Fact]
    public void Consoles_are_offered_for_managing_versions_8_and_9() =>
        Assert.Equal(
            [("manage", 8), ("manage", 9)],
            Catalog
                .Profiles.Where(profile => profile.Extras.Any(extra => extra.Id == "JarvisConsoles"))
                .Select(profile => (profile.Access, profile.MajorVersion))
        );

    [Fact]
    public void A_token_with_a_write_privilege_anywhere_is_not_called_monitor_only()
    {
        var permissions = new Dictionary<string, IReadOnlyDictionary<string, bool>>
        {
            ["/"] = new Dictionary<string, bool> { ["VM.Audit"] = true, ["Sys.Syslog"] = true },
        };
        Assert.Equal("monitor", TokenAccess.From(permissions, "9.1.6", "mon@pve!api").Level);

        permissions["/vms/100"] = new Dictionary<string, bool> { ["VM.PowerMgmt"] = true };
        var access = TokenAccess.From(permissions, "7.4-20", "mon@pve!api");

        Assert.Equal("partial", access.Level);
        Assert.Contains("VM.PowerMgmt", access.MissingToManage);
        Assert.DoesNotContain("Sys.Syslog", access.MissingToManage);
        Assert.DoesNotContain("Mapping.Use", access.MissingToManage);
        Assert.Contains(
            "pveum acl modify / --roles JarvisManage --users mon@pve --tokens 'mon@pve!api'",
            access.ManageCommands
        );
    }
}
