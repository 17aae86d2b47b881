using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Builds the idempotent shell command that prepares a node for SSH: it creates an account with only the rights that
/// the tools need, authorizes the key, and prints the host keys for verification.
/// </summary>
internal static partial class NodeSetupCommand
{
    private const string HaManagerPath = "/usr/sbin/ha-manager";

    /// <summary>
    /// The variables that keep apt from asking questions, which sudo must pass on. needrestart is suspended, because it
    /// could restart the service in which apt itself runs.
    /// </summary>
    public static IReadOnlyList<(string Name, string Value)> AptEnvironment { get; } =
    [("DEBIAN_FRONTEND", "noninteractive"), ("APT_LISTCHANGES_FRONTEND", "none"), ("NEEDRESTART_SUSPEND", "1")];

    /// <summary>Lists the deleted files that processes have mapped. Its sudo rule allows exactly these arguments.</summary>
    public static IReadOnlyList<string> ListDeletedMappings { get; } =
    ["find", "/proc", "-maxdepth", "2", "-name", "maps", "-exec", "grep", "-H", "-w", "deleted", "{}", "+"];

    /// <summary>Measures the folders of the root file system. Its sudo rule allows exactly these arguments.</summary>
    public static IReadOnlyList<string> MeasureFolders { get; } = ["du", "-x", "-k", "-d", "4", "-t", "10M", "/."];

    /// <summary>Prints the account's sudo rules and settings.</summary>
    public static IReadOnlyList<string> ListRules { get; } = ["sudo", "-n", "-l"];

    /// <summary>
    /// The commands that the tools run as root. Installing packages and running commands in containers are equivalent
    /// to root access.
    /// </summary>
    private static readonly string[] SudoCommands =
    [
        "/usr/bin/systemctl start *",
        "/usr/bin/systemctl stop *",
        "/usr/bin/systemctl restart *",
        "/usr/bin/systemctl enable *",
        "/usr/bin/systemctl disable *",
        "/usr/bin/systemctl reset-failed *",
        "/usr/bin/apt-get update",
        "/usr/bin/apt-get -y *",
        "/usr/bin/dpkg --purge *",
        $"/usr/bin/{string.Join(' ', ListDeletedMappings)}",
        $"/usr/bin/{string.Join(' ', MeasureFolders)}",
        "/usr/sbin/pct exec *",
        $"{ExecEachProgram.Path} *",
        "/usr/sbin/pct fstrim *",
        "/usr/sbin/pct config *",
        "/usr/sbin/pct list",
        "/usr/sbin/pct status *",
        "/usr/sbin/pct unlock *",
        "/usr/sbin/qm unlock *",
        "/usr/sbin/qm config *",
        "/usr/sbin/qm list",
        "/usr/sbin/qm status *",
        $"{HaManagerPath} crm-command node-maintenance *",
        "/usr/bin/pve7to8 --full",
        "/usr/bin/pve8to9 --full",
        "/usr/bin/pve9to10 --full",
        "/usr/bin/pvecm status",
        "/usr/bin/pvecm nodes",
        "/usr/sbin/pvesm status",
        "/usr/sbin/smartctl *",
        .. SensorQuery.SudoRules,
        "/usr/bin/dmesg *",
        "/usr/bin/dmesg",
        HostConfigCommand.SudoRule,
        "/usr/bin/kill -TERM -- *",
        "/usr/bin/kill -KILL -- *",
    ];

    /// <summary>Whether the output of <see cref="ListRules"/> lacks a rule or setting of the current setup.</summary>
    public static bool IsOutdated(string rules) =>
        !AptEnvironment.All(variable => rules.Contains(variable.Name, StringComparison.Ordinal))
        || !(rules.Contains(ExecEachProgram.Path, StringComparison.Ordinal) || AllCommands().IsMatch(rules))
        || !(rules.Contains(HaManagerPath, StringComparison.Ordinal) || AllCommands().IsMatch(rules))
        || !AllowsDpkgPurge(rules);

    /// <summary>Whether the output of <see cref="ListRules"/> allows <c>dpkg --purge</c>.</summary>
    public static bool AllowsDpkgPurge(string rules) => DpkgPurgeRule().IsMatch(rules) || AllCommands().IsMatch(rules);

    public static string DescribeOutdated(string node) =>
        $"The sudo rules on {node} are outdated. Run the setup command from Settings → SSH again.";

    /// <summary>Returns a sentence to append to the error of a command that sudo refused, and otherwise an empty text.</summary>
    public static string GetAdvice(string node, CommandResult result) =>
        (result.Output + result.Errors).Contains("sudo: a password is required", StringComparison.Ordinal)
            ? $" {DescribeOutdated(node)}"
            : "";

    /// <summary>Returns null if there is no usable key to authorize.</summary>
    public static string? Build(SshHost host)
    {
        string key;
        try
        {
            key = SshClientFactory.GetPublicKey(host);
        }
        catch (SshFailedException)
        {
            return null;
        }

        const string PrintHostKeys = "for k in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf $k; done";
        var steps = host.IsRoot ? GetKeySteps(host.User, key) : GetAccountSteps(host.User, key);
        return string.Join(" && ", [.. steps, PrintHostKeys]);
    }

    /// <summary>The commands that create an unprivileged account. Each must succeed before the next one runs.</summary>
    public static string[] GetAccountSteps(string user, string publicKey) =>
        [
            "{ command -v sudo >/dev/null || apt-get install -y sudo || { apt-get update; apt-get install -y sudo; }; }",
            $"{{ id -u {user} >/dev/null 2>&1 || useradd --create-home --shell /bin/bash --password '*' {user}; }}",
            // The first two groups read the logs, and www-data reads /etc/pve except for /etc/pve/priv.
            $"usermod -aG adm,systemd-journal,www-data {user}",
            GetWriteStep($"{ExecEachProgram.Path}.new", ExecEachProgram.Lines),
            GetActivationStep(ExecEachProgram.Path),
            .. GetSudoRuleSteps(
                user,
                [
                    $"{user} ALL=(root) NOPASSWD: {string.Join(", ", SudoCommands)}",
                    $"Defaults:{user} env_keep += \"{string.Join(' ', AptEnvironment.Select(v => v.Name))}\"",
                ]
            ),
            .. GetKeySteps(user, publicKey),
        ];

    /// <summary>The command that replaces a program with its draft, whose name ends with <c>.new</c>.</summary>
    public static string GetActivationStep(string path) => $"chmod 755 {path}.new && mv {path}.new {path}";

    /// <summary>The commands that write a file of sudo rules.</summary>
    public static string[] GetSudoRuleSteps(string fileName, IEnumerable<string> lines)
    {
        // sudo ignores a file whose name has a dot, so the rules take effect only after they have been checked.
        var draft = $"/etc/sudoers.d/{fileName}.new";
        return
        [
            GetWriteStep(draft, lines),
            $"chmod 440 {draft} && visudo -cqf {draft} && mv {draft} /etc/sudoers.d/{fileName}",
        ];
    }

    private static string GetWriteStep(string path, IEnumerable<string> lines) =>
        $"printf '%s\\n' {string.Join(' ', lines.Select(RemoteCommand.Quote))} > {path}";

    private static string[] GetKeySteps(string user, string publicKey) =>
        [
            $"H=~{user} && K=$H/.ssh/authorized_keys && install -d -m 700 -o {user} -g {user} $H/.ssh",
            $"{{ grep -qsF '{publicKey}' $K || "
                + $"echo 'no-agent-forwarding,no-port-forwarding,no-X11-forwarding {publicKey}' >> $K; }}",
            // Root's file is a link into /etc/pve, where owners and modes cannot be changed.
            $"{{ [ -L $K ] || {{ chown {user}: $K && chmod 600 $K; }}; }}",
        ];

    [GeneratedRegex(@"NOPASSWD: ALL\b")]
    private static partial Regex AllCommands();

    // sudo can wrap its list at any space.
    [GeneratedRegex(@"/usr/bin/dpkg\s+--purge\b")]
    private static partial Regex DpkgPurgeRule();
}
