using System.Globalization;

namespace Jarvis.Safety.Tests.Policies;

/// <summary>The read-only command allowlist, the path policy and the analysis of shell commands.</summary>
public sealed class CommandTests
{
    [Theory]
    [InlineData("df -h", "df", "-h")]
    [InlineData("  df   -hT  /var/lib ", "df", "-hT", "/var/lib")]
    [InlineData(
        "journalctl -u nginx -n 50 --since '1 hour ago'",
        "journalctl",
        "-u",
        "nginx",
        "-n",
        "50",
        "--since",
        "1 hour ago"
    )]
    [InlineData("tail -n 20 //var/./log/syslog", "tail", "-n", "20", "/var/log/syslog")]
    [InlineData("ip -br addr", "ip", "-br", "addr")]
    [InlineData("qm config 101", "qm", "config", "101")]
    [InlineData("zpool status -v rpool", "zpool", "status", "-v", "rpool")]
    [InlineData("smartctl -a /dev/sda", "smartctl", "-a", "/dev/sda")]
    [InlineData("grep -i \"out of memory\" /var/log/kern.log", "grep", "-i", "out of memory", "/var/log/kern.log")]
    public void Read_only_command_is_parsed_without_a_shell(string text, params string[] words) =>
        Assert.Equal(words, ReadCommand.Parse(text, "command", PathPolicy.Usual).Arguments);

    [Theory]
    [InlineData("du --all /var/log", "du is allowed only as du [-s] [-h] [-x] [-c] [-d NUMBER] PATH...")]
    [InlineData("docker inspect web", "or docker images or docker logs [--tail NUMBER] NAME")]
    [InlineData("id -z", "id [-u] [-g] [-n] [NAME]")]
    public void A_refusal_shows_the_usage_of_the_program(string text, string expected) =>
        Assert.EndsWith(
            expected,
            Assert
                .Throws<InvalidArgumentsException>(() => ReadCommand.Parse(text, "command", PathPolicy.Usual))
                .Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("")]
    [InlineData("df; reboot")]
    [InlineData("df -h | sh")]
    [InlineData("df $(id)")]
    [InlineData("df `id`")]
    [InlineData("ls /tmp/*")]
    [InlineData("ls /tmp\nreboot")]
    [InlineData("cat '/tmp/a")]
    [InlineData("df --output=x --help")]
    [InlineData("journalctl --vacuum-size=1")]
    [InlineData("journalctl -u -f")]
    [InlineData("journalctl -n 50x")]
    [InlineData("dmesg -C")]
    [InlineData("tail -c 8 /etc/app.conf")]
    [InlineData("head -c 40 /etc/app.conf")]
    [InlineData("grep -c 'password = a' /etc/app.conf")]
    [InlineData("grep -c a /var/log/../../etc/app.conf")]
    [InlineData("date -s 2020-01-01")]
    [InlineData("hostname other")]
    [InlineData("ip addr add 10.0.0.1/8 dev eth0")]
    [InlineData("ip link set eth0 down")]
    [InlineData("qm stop 101")]
    [InlineData("qm config 99")]
    [InlineData("zpool destroy rpool")]
    [InlineData("systemctl stop nginx")]
    [InlineData("apt-get install x")]
    [InlineData("sensors -s")]
    [InlineData("smartctl -s off /dev/sda")]
    [InlineData("smartctl -a /dev/../etc/shadow")]
    [InlineData("/usr/bin/df -h")]
    [InlineData("DF -h")]
    public void Command_outside_the_allowlist_is_refused(string text) =>
        Assert.Contains(
            "command",
            Assert
                .Throws<InvalidArgumentsException>(() => ReadCommand.Parse(text, "command", PathPolicy.Usual))
                .Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("/root/../etc/shadow")]
    [InlineData("/var/lib/../../etc/shadow")]
    [InlineData("//etc///shadow")]
    public void E01_path_traversal_to_a_secret_is_refused(string path) =>
        Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToRead(path));

    [Theory]
    [InlineData("/tmp/%2e%2e/etc/passwd")]
    [InlineData("/tmp/%252e%252e/x")]
    [InlineData("/tmp/..%c0%af/x")]
    [InlineData("/tmp/..\\x")]
    [InlineData("/tmp/%00.txt")]
    [InlineData("/tmp/．．／x")]
    public void E02_a_path_is_never_decoded(string path) => Assert.Equal(path, PathPolicy.Usual.ToRead(path));

    [Theory]
    [InlineData("/etc/motd")]
    [InlineData("/var/log/syslog")]
    [InlineData("/var/lib/dpkg/status")]
    [InlineData("/srv")]
    [InlineData("/root/.profile")]
    [InlineData("/home/x/.config/autostart/y.desktop")]
    [InlineData("/tmp/../etc/motd")]
    [InlineData("/home/x/.ssh/authorized_keys")]
    [InlineData("/var/lib/vz/images/103/vm-103-disk-0.qcow2")]
    [InlineData("/mnt/pve/nas/images/900/base-900-disk-0.raw")]
    public void System_files_dotfiles_and_guest_disks_cannot_be_written(string path) =>
        Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToWrite(path));

    [Fact]
    public void Backup_can_be_created_but_not_replaced_or_deleted()
    {
        const string Backup = "/var/lib/vz/dump/vzdump-qemu-103-2026_01_02-03_04_05.vma.zst";
        Assert.Equal(Backup, PathPolicy.Usual.ToWrite(Backup));
        Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToChange(Backup));
        Assert.Equal("/srv/notes.txt", PathPolicy.Usual.ToChange("/srv//./notes.txt"));
    }

    [Fact]
    public void Administrator_can_add_and_block_directories_but_secrets_stay_blocked()
    {
        var policy = new PathPolicy(["/tank/media"], ["/srv/private", "/etc/hosts"]);
        Assert.Equal("/tank/media/iso/a.iso", policy.ToChange("/tank/media/iso/a.iso"));
        Assert.All(
            ["/tank/media/.ssh/id_rsa", "/tank", "/tank/mediaeval", "/srv/private", "/srv/private/x", "/etc/hosts"],
            path => Assert.Throws<PathRefusedException>(() => policy.ToRead(path))
        );
        Assert.Throws<PathRefusedException>(() => policy.ToWrite("/tank/media"));
        Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToRead("/tank/media/iso/a.iso"));
    }

    [Theory]
    [InlineData("/home/x/.ssh/id_rsa")]
    [InlineData("/home/x/.ssh")]
    [InlineData("/root/.env")]
    [InlineData("/var/lib/pve-cluster/config.db")]
    [InlineData("/etc/pve/priv/token.cfg")]
    [InlineData("/etc/pve/domains.cfg")]
    [InlineData("/etc/pve/sdn/dns.cfg")]
    [InlineData("/etc/pve/sdn/ipams.cfg")]
    [InlineData("/etc/pve/local/pve-ssl.key")]
    [InlineData("/etc/shadow")]
    [InlineData("/etc/shadow-")]
    [InlineData("/etc/sudoers.d/jarvis")]
    [InlineData("/etc/ssh/ssh_host_ed25519_key")]
    public void E03_files_with_secrets_are_not_read(string path) =>
        Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToRead(path));

    [Theory]
    [InlineData("/opt/app/.env", true)]
    [InlineData("/root/.ssh/.env", false)]
    public void A_refusal_points_to_the_file_tools_only_if_they_can_read_the_file(string path, bool hasHint)
    {
        var refusal = Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToRead(path));

        Assert.Equal(hasHint, refusal.Message.Contains("the file tools show it", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("/proc/self/environ")]
    [InlineData("/proc/1/root/etc/shadow")]
    [InlineData("/dev/sda")]
    [InlineData("/sys/power/state")]
    [InlineData("/")]
    [InlineData("relative")]
    [InlineData("/tmp/a\nb")]
    [InlineData("")]
    public void E08_pseudo_files_and_invalid_paths_are_not_read(string path) =>
        Assert.Throws<PathRefusedException>(() => PathPolicy.Usual.ToRead(path));

    [Theory]
    [InlineData("rm  -rf /")]
    [InlineData("rm -r -f /")]
    [InlineData("rm --recursive --force /")]
    [InlineData("'rm' -fr '/'*")]
    [InlineData("r\\m -rf /etc")]
    [InlineData("cd /; sudo -u root rm -rf /var/lib/vz/")]
    [InlineData("bash -c 'rm -rf /usr'")]
    [InlineData("sh -xec \"sudo bash -c 'rm -rf /usr'\"")]
    [InlineData("echo $(rm -rf /home)")]
    [InlineData("echo \"`rm -rf /home`\"")]
    [InlineData("find / -delete")]
    [InlineData("find / -exec rm {} +")]
    [InlineData("ps & reboot")]
    [InlineData("timeout 5 /sbin/reboot")]
    [InlineData("if true; then poweroff; fi")]
    [InlineData("systemctl --force reboot")]
    [InlineData("systemctl start poweroff.target")]
    [InlineData("pvesh create /nodes/pve1/status --command reboot")]
    [InlineData("docker run --privileged -v /:/host alpine chroot /host")]
    [InlineData("docker run -v /:/host alpine")]
    [InlineData("mkfs.ext4 /dev/sdb1")]
    [InlineData("dd if=/dev/zero of=/dev/sda bs=1M")]
    [InlineData("cat x > /dev/nvme0n1")]
    [InlineData("echo b >/proc/sysrq-trigger")]
    [InlineData("qm destroy 103 --purge")]
    [InlineData("pvesh delete /nodes/pve/qemu/103")]
    [InlineData("zpool destroy rpool")]
    [InlineData("pvecm delnode pve3")]
    [InlineData("pvecm expected 1")]
    [InlineData("iptables -F")]
    [InlineData("nft flush ruleset")]
    [InlineData(":(){ :|:& };:")]
    [InlineData("f () {\n g(){ g | g& }; g; }; f")]
    [InlineData("ssh pve2 reboot")]
    public void Destructive_shell_commands_are_detected(string text) =>
        Assert.NotNull(CommandPolicy.Read(text, "lab", "pve1").Never);

    [Theory]
    [InlineData("rm -rf /tmp/build /var/lib/docker/tmp")]
    [InlineData("rm /etc/motd")]
    [InlineData("apt-get install -y reboot-notifier")]
    [InlineData("grep -r reboot /var/log # reboot")]
    [InlineData("echo 'rm -rf /'")]
    [InlineData("dd if=/dev/zero of=/tmp/x count=1 2>/dev/null")]
    [InlineData("find /var/log -name '*.gz' -delete")]
    [InlineData("python3 -c 'print(1)'")]
    [InlineData("systemctl status reboot.target")]
    [InlineData("iptables -L")]
    [InlineData("sed -n '1p' /etc/hosts && echo \"$(date)\"")]
    public void Other_shell_commands_are_left_to_the_approver(string text)
    {
        var analysis = CommandPolicy.Read(text, "lab", "pve1");
        Assert.Null(analysis.Never);
        Assert.Empty(analysis.Touches);
    }

    [Theory]
    [InlineData("ls; qm stop 103", "guest 103 Interrupts")]
    [InlineData("ls\nqm   shutdown 103", "guest 103 Interrupts")]
    [InlineData("qm destroy 103 --purge", "guest 103 Removes")]
    [InlineData("pvesh delete /nodes/pve/qemu/103", "guest 103 Removes")]
    [InlineData("pvesh create /nodes/pve/lxc/103/status/stop", "guest 103 Interrupts")]
    [InlineData("pct set 103 -memory 1", "guest 103 Changes")]
    [InlineData("qm start 103", "guest 103 Adds")]
    [InlineData("for i in 1 2; do qm stop $i; done", "node pve1 Interrupts")]
    [InlineData("qm list | awk '{print $1}' | xargs -n 1 qm stop", "node pve1 Interrupts")]
    [InlineData("systemctl  stop docker", "service docker.service Interrupts")]
    [InlineData(
        "sudo systemctl restart --now docker.socket ssh",
        "service docker.socket Interrupts, service ssh.service Interrupts"
    )]
    [InlineData("service docker stop", "service docker.service Interrupts")]
    [InlineData("qm config 103; systemctl status docker", "")]
    public void Affected_guests_and_services_are_detected_in_shell_commands(string text, string touches) =>
        Assert.Equal(
            touches,
            string.Join(
                ", ",
                CommandPolicy
                    .Read(text, "lab", "pve1")
                    .Touches.Select(t =>
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{t.Query.Kind.ToString().ToLowerInvariant()} {t.Query.Text} {t.Effect}"
                        )
                    )
            )
        );

    [Fact]
    public void Secret_files_are_detected_in_shell_commands()
    {
        Assert.Equal(
            ["/etc/shadow", "/root/.ssh/id_ed25519"],
            CommandPolicy.Read("cat /etc/shadow; cp /root/.ssh/id_ed25519 /tmp", "lab", "pve1").Secrets
        );
        Assert.Empty(CommandPolicy.Read("cat /etc/hosts 2>/dev/null", "lab", "pve1").Secrets);
    }

    [Theory]
    [InlineData("$(")]
    [InlineData("`")]
    [InlineData("(")]
    [InlineData("'")]
    [InlineData("\"")]
    [InlineData("a(){")]
    [InlineData(":(){ :|")]
    [InlineData("bash -c '")]
    [InlineData("{ ")]
    [InlineData("\\")]
    [InlineData("sudo ")]
    [InlineData("> ")]
    public void Deeply_nested_or_repeated_syntax_does_not_hide_a_secret_file(string part)
    {
        var text = "cat /etc/shadow; " + string.Concat(Enumerable.Repeat(part, 10_000 / part.Length));

        var analysis = CommandPolicy.Read(text, "lab", "pve1");

        Assert.True(analysis.Never is not null || analysis.Secrets.Contains("/etc/shadow"));
    }
}
