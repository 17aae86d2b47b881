using System.Text.RegularExpressions;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>A package manager other than apt, which only guests have.</summary>
internal abstract partial class GuestPackageProgram
{
    /// <summary>Longer than the limit that the guest enforces.</summary>
    private static readonly TimeSpan RefreshTimeout = TimeSpan.FromMinutes(11);

    public abstract string Name { get; }

    protected abstract IReadOnlyList<string> RefreshCommand { get; }

    [GeneratedRegex(
        @"^ID(?:_LIKE)?=[""']?(?:[a-z]+ )*(?<family>debian|ubuntu|alpine|fedora|rhel|centos)\b",
        RegexOptions.Multiline
    )]
    private static partial Regex Family { get; }

    /// <summary>Returns null for a system with apt, and for an unsupported one.</summary>
    public static GuestPackageProgram? Find(string osRelease) =>
        Family.Match(osRelease).Groups["family"].Value switch
        {
            "alpine" => new ApkPackageProgram(),
            "fedora" or "rhel" or "centos" => new DnfPackageProgram(),
            _ => null,
        };

    public static async Task<GuestPackageProgram?> FindAsync(AptHost host, CancellationToken cancellationToken) =>
        Find((await host.QueryAsync(AptCommands.ReadOsRelease, cancellationToken)).Output);

    /// <exception cref="ShellFailedException">A repository could not be refreshed.</exception>
    public async Task RefreshAsync(AptHost host, ToolRun run, CancellationToken cancellationToken)
    {
        run.Progress($"Refreshing the package lists of {host.DisplayName}.");
        var result = await host.RunAsync(["timeout", "600", .. RefreshCommand], RefreshTimeout, cancellationToken);
        if (result.ExitCode != 0)
        {
            throw new ShellFailedException(
                $"Cannot refresh the package lists of {host.DisplayName}. Output: {AptOutput.Tail(result)}"
            );
        }
    }

    /// <summary>Lists the available updates from the current package lists.</summary>
    /// <exception cref="WrongStateException">The updates could not be listed.</exception>
    public abstract Task<PendingUpgrade> ListAsync(AptHost host, CancellationToken cancellationToken);

    public abstract IReadOnlyList<string> GetUpgradeCommand(bool securityOnly);

    /// <summary>Whether an upgrade of this package takes effect only with a reboot.</summary>
    public abstract bool NeedsReboot(string package, bool isVm);

    protected WrongStateException CreateListError(AptHost host, CommandResult result) =>
        new($"{Name} could not list the updates for {host.DisplayName}: {AptOutput.Tail(result)}");
}
