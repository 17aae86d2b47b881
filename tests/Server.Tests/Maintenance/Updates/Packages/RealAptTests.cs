using System.Net;
using System.Net.Sockets;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>Every tool that upgrades packages, against the real apt, dpkg, debconf and sudo in a Debian root.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class RealAptTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string SetupAdvice = "Run the setup command";
    private const string Skip = "skip_failed_repositories";

    /// <summary>Like grub-pc without its boot disk, this asks until it gets an answer or debconf skips the question.</summary>
    private const string AskingScript = """
        . /usr/share/debconf/confmodule
        while db_input critical alpha/continue; do
          db_go; db_get alpha/continue; [ "$RET" != true ] || break; db_fset alpha/continue seen false
        done
        """;

    public static TheoryData<AptPath> AllPaths => [.. Enum.GetValues<AptPath>()];

    public static TheoryData<AptPath> CurrentPaths => [AptPath.Node, AptPath.GuestUpdate];

    [Theory]
    [MemberData(nameof(CurrentPaths))]
    public async Task A_debconf_question_is_not_asked(AptPath path)
    {
        var rig = await GetRigAsync(path);
        await rig.PublishAsync("alpha", AskingScript);

        var result = await rig.UpgradeAsync(path);

        AssertResult(result, "completed");
        Assert.DoesNotContain(SetupAdvice, result.Plan + result.Text, StringComparison.Ordinal);
        Assert.Equal("2 installed", await rig.GetStateAsync("alpha"));
    }

    [Fact]
    public async Task Earlier_sudo_rules_still_upgrade_and_a_repeated_question_is_ended()
    {
        var rig = await GetRigAsync(AptPath.EarlierNode);
        await rig.PublishAsync("beta");

        var result = await rig.UpgradeAsync(AptPath.EarlierNode);

        AssertResult(result, "completed", "may use replaced libraries");
        Assert.Equal("2 installed", await rig.GetStateAsync("beta"));

        await rig.PublishAsync("alpha", AskingScript);
        result = await rig.UpgradeAsync(AptPath.EarlierNode);

        AssertResult(result, "failed", "kept asking a question", SetupAdvice, "half-configured packages: alpha");
        await AssertNothingRunsAsync(rig);
    }

    [Theory]
    [MemberData(nameof(AllPaths))]
    public async Task A_failing_script_fails_the_upgrade_and_the_next_one(AptPath path)
    {
        var rig = await GetRigAsync(path);
        await rig.PublishAsync("alpha", "echo no such disk; exit 1");

        AssertResult(await rig.UpgradeAsync(path), "failed", "half-configured packages: alpha", "no such disk");

        Assert.Equal("2 half-configured", await rig.GetStateAsync("alpha"));
        Assert.Contains("half-configured packages: alpha", await rig.GetRefusalAsync(path), StringComparison.Ordinal);
        var list = await rig.Tools.ReadAsync("get_container_updates", new { node = "pve1" });
        Assert.Contains("half-configured", list.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(AptPath.Node, "/var/lib/dpkg/lock-frontend")]
    [InlineData(AptPath.EarlierNode, "/var/lib/apt/lists/lock")]
    [InlineData(AptPath.GuestUpdate, "/var/cache/apt/archives/lock")]
    [InlineData(AptPath.GuestUpdate, "/var/lib/apt/lists/lock")]
    [InlineData(AptPath.GuestUpdate, "/var/lib/dpkg/lock-frontend")]
    public async Task The_upgrade_waits_for_a_lock(AptPath path, string file)
    {
        var rig = await GetRigAsync(path);
        await rig.PublishAsync("alpha");
        await rig.RunAsync("fixture lock $1", file);

        var result = await rig.UpgradeAsync(path, Skip, async () =>
        {
            await rig.WaitForProgressAsync("Waiting for another package manager");
            await rig.RunAsync("rm /run/locked");
        });

        AssertResult(result, "completed");
        Assert.Equal("2 installed", await rig.GetStateAsync("alpha"));
    }

    [Theory]
    [MemberData(nameof(AllPaths))]
    public async Task A_dead_third_party_repository_is_skipped_with_its_updates(AptPath path)
    {
        var rig = await GetRigAsync(path);
        await rig.PublishAsync("alpha");
        await rig.PublishAsync("beta", origin: "Vendor");
        var refusing = $"http://127.0.0.1:{Sshd.FreePort()}/debian";
        await rig.RunAsync("rm -r /srv/Vendor; echo \"deb $1 stable main\" > /etc/apt/sources.list", refusing);
        if (path is AptPath.GuestUpdate)
        {
            Assert.Contains("option to skip", await rig.GetRefusalAsync(path), StringComparison.Ordinal);
            Assert.Equal("1 installed", await rig.GetStateAsync("alpha"));
        }

        AssertResult(
            await rig.UpgradeAsync(path, Skip),
            "completed",
            refusing,
            "/srv/Vendor",
            "Left out 1 other update"
        );

        Assert.Equal(
            ("2 installed", "1 installed"),
            (await rig.GetStateAsync("alpha"), await rig.GetStateAsync("beta"))
        );
    }

    [Fact]
    public async Task A_dead_Debian_repository_is_never_skipped()
    {
        var rig = await GetRigAsync(AptPath.Node);
        await rig.PublishAsync("alpha");
        await rig.RunAsync("rm -r /srv/Debian");

        AssertResult(await rig.UpgradeAsync(AptPath.Node, Skip), "failed", "copy:/srv/Debian failed");
    }

    [Theory]
    [InlineData(AptPath.Node)]
    [InlineData(AptPath.GuestUpdate)]
    public async Task Security_only_includes_a_fix_that_a_point_release_has_superseded(AptPath path)
    {
        var rig = await GetRigAsync(path);
        await rig.PublishAsync("alpha", suite: "bookworm-security");
        await rig.PublishAsync("alpha", version: "3");
        await rig.PublishAsync("beta");
        await rig.RunAsync("apt-mark auto alpha");

        AssertResult(await rig.UpgradeAsync(path, "security_only"), "completed", "Left out 1 other update");

        Assert.Equal(
            ("3 installed", "1 installed"),
            (await rig.GetStateAsync("alpha"), await rig.GetStateAsync("beta"))
        );
        Assert.Equal("alpha\n", await rig.RunAsync("apt-mark showauto alpha"));
    }

    [Theory]
    [InlineData(AptPath.Node, "still use replaced files: alpha.")]
    [InlineData(AptPath.GuestUpdate, "Restarted alpha.")]
    public async Task A_service_with_replaced_code_is_restarted_in_a_guest_and_reported_on_a_node(
        AptPath path,
        string expected
    )
    {
        var rig = await GetRigAsync(path);
        await rig.PublishAsync("alpha");
        await rig.RunAsync("fixture serve alpha");

        AssertResult(await rig.UpgradeAsync(path), "completed", expected);
    }

    [Fact]
    public async Task Another_major_release_is_installed_only_after_a_plan_has_warned_of_it()
    {
        const string warning = "runs bookworm, but has repositories of another major release: trixie.";
        var rig = await GetRigAsync(AptPath.GuestUpdate);
        await rig.RunAsync("fixture publish Debian trixie alpha 2");

        // The package lists do not show the new repository until the run refreshes them.
        AssertResult(await rig.UpgradeAsync(AptPath.GuestUpdate), "failed", warning);
        Assert.Equal("1 installed", await rig.GetStateAsync("alpha"));

        Assert.Contains(
            warning,
            await rig.Tools.PlanTextAsync("upgrade_node", new { node = "pve1" }),
            StringComparison.Ordinal
        );
        var result = await rig.UpgradeAsync(AptPath.GuestUpdate);
        Assert.Contains(warning, result.Plan, StringComparison.Ordinal);
        AssertResult(result, "completed", warning);
    }

    [Theory]
    [MemberData(nameof(AllPaths))]
    public async Task The_host_ends_a_script_that_hangs(AptPath path)
    {
        var rig = await GetRigWithShortLimitsAsync(path);
        await rig.PublishAsync("alpha", "sleep 3000");

        AssertResult(await rig.UpgradeAsync(path), "failed", "apt was ended", "half-configured packages: alpha");

        await AssertNothingRunsAsync(rig);
    }

    [Theory]
    [InlineData(AptPath.Node)]
    [InlineData(AptPath.GuestUpdate)]
    public async Task A_lock_that_is_never_released_changes_nothing(AptPath path)
    {
        var rig = await GetRigWithShortLimitsAsync(path);
        await rig.PublishAsync("alpha");
        await rig.RunAsync("fixture lock /var/lib/dpkg/lock-frontend");

        AssertResult(await rig.UpgradeAsync(path), "failed", "Another package manager is still running");

        Assert.Equal("1 installed", await rig.GetStateAsync("alpha"));
    }

    [Theory]
    [InlineData(AptPath.Node)]
    [InlineData(AptPath.GuestUpdate)]
    public async Task The_host_ends_a_refresh_that_gets_no_answer(AptPath path)
    {
        var rig = await GetRigWithShortLimitsAsync(path);
        await rig.PublishAsync("alpha");
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        await rig.RunAsync(
            "echo \"deb http://$1/debian stable main\" > /etc/apt/sources.list",
            $"{silent.LocalEndpoint}"
        );

        AssertResult(await rig.UpgradeAsync(path, Skip), "failed", "apt did not finish within");

        await AssertNothingRunsAsync(rig);
    }

    private static Task<DebianRootRig> StartAsync() =>
        DebianRootRig.StartAsync(new() { DpkgLockWait = TimeSpan.FromSeconds(1) });

    private static Task<DebianRootRig> StartWithShortLimitsAsync() =>
        DebianRootRig.StartAsync(
            new()
            {
                DpkgLockWait = TimeSpan.FromSeconds(1),
                LockWait = TimeSpan.FromSeconds(15),
                Refresh = TimeSpan.FromSeconds(6),
                Install = TimeSpan.FromSeconds(8),
            }
        );

    private async Task<DebianRootRig> GetRigAsync(AptPath path)
    {
        var rig = await shared.GetAsync(StartAsync);
        await rig.ResetAsync(path);
        return rig;
    }

    private async Task<DebianRootRig> GetRigWithShortLimitsAsync(AptPath path)
    {
        var rig = await shared.GetAsync(StartWithShortLimitsAsync);
        await rig.ResetAsync(path);
        return rig;
    }

    private static void AssertResult(
        (string Plan, string Outcome, string Text) result,
        string outcome,
        params string[] parts
    ) =>
        Assert.True(
            result.Outcome == outcome && parts.All(part => result.Text.Contains(part, StringComparison.Ordinal)),
            $"{result.Outcome}: {result.Text}"
        );

    private static async Task AssertNothingRunsAsync(DebianRootRig rig) =>
        Assert.Equal(
            "",
            await rig.RunAsync("for name in apt-get dpkg frontend sleep; do pgrep -l -r RSD -x $name || :; done")
        );
}
