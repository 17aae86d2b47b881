namespace Jarvis.Server.Ssh;

/// <summary>The one line that makes a node usable: an account that may do what the tools need and nothing else, the key, and the
/// host's own key to compare. It can be run again.</summary>
internal static class SetUpLine
{
    /// <summary>What the tools run as root. Installing packages and running commands in containers amount to being root.</summary>
    private static readonly string[] Allowed =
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
        "/usr/bin/kill -TERM -- *",
        "/usr/bin/kill -KILL -- *",
    ];

    /// <summary>Null while there is no usable key to let in.</summary>
    public static string? For(SshHost host)
    {
        string key;
        try
        {
            key = SshClients.PublicKey(host);
        }
        catch (SshFailedException)
        {
            return null;
        }

        var let =
            $"install -d -m 700 -o {host.User} -g {host.User} $H/.ssh && touch $H/.ssh/authorized_keys && {{ grep -qF '{key}' $H/.ssh/authorized_keys || echo 'no-agent-forwarding,no-port-forwarding,no-X11-forwarding {key}' >> $H/.ssh/authorized_keys; }} && chown {host.User}: $H/.ssh/authorized_keys && chmod 600 $H/.ssh/authorized_keys";
        var show = "for k in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf $k; done";
        if (host.IsRoot)
        {
            return $"H=/root && {let} && {show}";
        }

        var sudoers = $"{host.User} ALL=(root) NOPASSWD: {string.Join(", ", Allowed)}";
        return $"{{ command -v sudo >/dev/null || apt-get install -y sudo; }} && {{ id -u {host.User} >/dev/null 2>&1 || useradd --create-home --shell /bin/bash {host.User}; }} && usermod -aG adm,systemd-journal {host.User} "
            + $"&& echo '{sudoers}' > /etc/sudoers.d/{host.User} && chmod 440 /etc/sudoers.d/{host.User} && visudo -cqf /etc/sudoers.d/{host.User} && H=~{host.User} && {let} && {show}";
    }
}
