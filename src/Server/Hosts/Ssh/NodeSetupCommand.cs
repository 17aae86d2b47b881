using Jarvis.Server.Hosts.ConfigFiles;

namespace Jarvis.Server.Hosts.Ssh;

/// <summary>
/// Builds the idempotent shell command that prepares a node for SSH: it creates an account with only the rights that
/// the tools need, authorizes the key, and prints the host keys for verification.
/// </summary>
internal static class NodeSetupCommand
{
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
        "/usr/bin/apt-get update",
        "/usr/bin/apt-get -y *",
        "/usr/sbin/pct exec *",
        "/usr/sbin/pct config *",
        "/usr/sbin/pct list",
        "/usr/sbin/pct status *",
        "/usr/sbin/pct unlock *",
        "/usr/sbin/qm unlock *",
        "/usr/sbin/qm config *",
        "/usr/sbin/qm list",
        "/usr/sbin/qm status *",
        "/usr/bin/pvecm status",
        "/usr/bin/pvecm nodes",
        "/usr/sbin/pvesm status",
        "/usr/sbin/smartctl *",
        "/usr/bin/dmesg *",
        "/usr/bin/dmesg",
        HostConfigCommand.SudoRule,
        "/usr/bin/kill -TERM -- *",
        "/usr/bin/kill -KILL -- *",
    ];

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

        var authorizeKey =
            $"install -d -m 700 -o {host.User} -g {host.User} $H/.ssh && touch $H/.ssh/authorized_keys && "
            + $"{{ grep -qF '{key}' $H/.ssh/authorized_keys || echo "
            + $"'no-agent-forwarding,no-port-forwarding,no-X11-forwarding {key}' >> $H/.ssh/authorized_keys; "
            + $"}} && chown {host.User}: $H/.ssh/authorized_keys && chmod 600 $H/.ssh/authorized_keys";
        var printHostKeys = "for k in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf $k; done";
        if (host.IsRoot)
        {
            return $"H=/root && {authorizeKey} && {printHostKeys}";
        }

        var sudoers = $"{host.User} ALL=(root) NOPASSWD: {string.Join(", ", SudoCommands)}";
        return $"{{ command -v sudo >/dev/null || apt-get install -y sudo; "
            + $"}} && {{ id -u {host.User} >/dev/null 2>&1 || useradd --create-home --shell /bin/bash "
            + $"{host.User}; }} && usermod -aG adm,systemd-journal {host.User} "
            + $"&& echo '{sudoers}' > /etc/sudoers.d/{host.User} && chmod 440 /etc/sudoers.d/{host.User} && "
            + $"visudo -cqf /etc/sudoers.d/{host.User} && H=~{host.User} && {authorizeKey} && {printHostKeys}";
    }
}
