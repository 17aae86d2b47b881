using static Jarvis.Server.Tests.Installer.InstallerSandbox;

namespace Jarvis.Server.Tests.Installer;

/// <summary>Types Ctrl-C on the terminal while install.sh runs.</summary>
public sealed class InstallerCancellationTests
{
    private const int ExitCode = 130;
    private const string Cancelled = "install.sh: Cancelled with Ctrl-C.";
    private const string Removing = "install.sh: The installation did not finish. Removing what this run created.";

    [Fact]
    public Task Ctrl_C_is_not_taken_for_a_failed_refresh_of_the_package_lists() =>
        AssertStopsAndCleansUpAsync("9", "apt-get update", "file");

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("9", "pveam download", "file")]
    [InlineData("9", "ip -4", "file")]
    [InlineData("9", "getent", "file")]
    [InlineData("9", "sysctl", "file")]
    [InlineData("9", "apt-get install", "pipe")]
    [InlineData("9", "dd of=/etc/jarvis/cluster.token", "file")]
    [InlineData("9", "systemctl restart", "file")]
    [InlineData(Debian, "apt-get update", "pipe")]
    [InlineData(Debian, "systemctl start", "file")]
    public Task Ctrl_C_stops_the_running_command_and_leaves_nothing_behind(
        string machine,
        string command,
        string launch
    ) => AssertStopsAndCleansUpAsync(machine, command, launch);

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("pct create")]
    [InlineData("pveum user token add")]
    [InlineData("pct set")]
    public async Task A_short_change_to_Proxmox_finishes_after_Ctrl_C_and_is_then_undone(string command)
    {
        using var node = new InstallerSandbox();

        var output = await PressCtrlCAndReleaseAsync(node, command, ExitCode);

        Assert.Equal([Cancelled, Removing], GetMessages(output));
        Assert.Empty(node.ReadState());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Ctrl_C_does_not_interrupt_the_cleanup()
    {
        using var node = new InstallerSandbox();
        node.Write("fail", "pct push");

        var output = await PressCtrlCAndReleaseAsync(node, "pct stop", 1);

        Assert.Equal(["install.sh: Cannot copy the package to container 105.", Removing], GetMessages(output));
        Assert.Empty(node.ReadState());
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("", "Continue? [y/N]")]
    [InlineData("y\n", "Set up SSH now? [y/N]")]
    public async Task Ctrl_C_at_a_question_is_not_taken_for_an_answer(string typed, string question)
    {
        using var node = new InstallerSandbox();

        var output = await node.RunAsync(ExitCode, "", "file", async terminal =>
        {
            await terminal.TypeAsync(typed);
            await terminal.WaitForAsync(question);
            await terminal.PressCtrlCAsync();
        });

        Assert.Equal([Cancelled], GetMessages(output));
        Assert.Empty(node.ReadState());
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("runuser -u jarvis -- jarvis --config /etc/jarvis/jarvis.json ssh setup")]
    [InlineData("runuser -u jarvis -- jarvis doctor")]
    public async Task Ctrl_C_keeps_a_complete_installation_and_the_next_run_prints_its_link(string command)
    {
        using var node = new InstallerSandbox();
        node.Write("ssh-setup-command", "true");

        var output = await PressCtrlCAsync(node, command, "--yes --ssh", "file");

        Assert.Equal(
            [
                Cancelled,
                "install.sh: Jarvis is installed in container 105. Run install.sh again to start it and print the set-up link.",
            ],
            GetMessages(output)
        );
        Assert.Contains("/setup#start-3", await node.RunAsync(0, "--yes"), StringComparison.Ordinal);
    }

    private static async Task AssertStopsAndCleansUpAsync(string machine, string command, string launch)
    {
        using var sandbox = new InstallerSandbox(machine);

        var output = await PressCtrlCAsync(sandbox, command, "--yes --mode manage", launch);

        Assert.Equal([Cancelled, Removing], GetMessages(output));
        Assert.Empty(sandbox.ReadState());
    }

    /// <summary>The command is never released, so the installer ends only if the signal reaches the command.</summary>
    private static Task<string> PressCtrlCAsync(
        InstallerSandbox sandbox,
        string command,
        string arguments,
        string launch
    )
    {
        sandbox.Write("hold", command);
        return sandbox.RunAsync(ExitCode, arguments, launch, async terminal =>
        {
            await sandbox.WaitUntilHeldAsync();
            await terminal.PressCtrlCAsync();
        });
    }

    private static async Task<string> PressCtrlCAndReleaseAsync(InstallerSandbox node, string command, int exitCode)
    {
        node.Write("hold", command);
        var output = await node.RunAsync(exitCode, "--yes", "file", async terminal =>
        {
            await node.WaitUntilHeldAsync();
            await terminal.PressCtrlCAsync();
            File.Delete(node.GetPath("hold"));
        });

        Assert.False(File.Exists(node.GetPath("held")), $"'{command}' was interrupted.");
        return output;
    }

    private static List<string> GetMessages(string output) =>
        [
            .. output
                .Split('\n')
                .Where(line => line.Contains("install.sh: ", StringComparison.Ordinal))
                .Select(line => line[line.IndexOf("install.sh: ", StringComparison.Ordinal)..]),
        ];
}
