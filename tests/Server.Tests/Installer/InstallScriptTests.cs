using System.Text;
using Jarvis.Integrations.Clusters;
using Microsoft.Extensions.Configuration;
using static Jarvis.Server.Tests.Installer.InstallerSandbox;

namespace Jarvis.Server.Tests.Installer;

public sealed class InstallScriptTests
{
    [Fact]
    public async Task The_installer_runs_the_same_pveum_commands_as_the_wizard_for_every_mode_and_version()
    {
        foreach (var profile in PrivilegeCatalog.CreateSetup(null).Profiles)
        {
            using var node = new InstallerSandbox($"{profile.MajorVersion}");

            await node.RunAsync(0, $"--yes --mode {profile.Access}");

            Assert.Equal(
                profile.Commands,
                node.Calls.Where(call => call.StartsWith("pveum ", StringComparison.Ordinal))
                    .Where(call => !call.Contains(" list ", StringComparison.Ordinal))
                    .Select(call => call.Replace(" --output-format json", "", StringComparison.Ordinal))
            );
        }
    }

    [Fact]
    public async Task A_new_installation_has_an_unprivileged_container_a_pinned_cluster_and_the_current_link()
    {
        using var node = new InstallerSandbox();

        // The trace has every argument of every command, so RunAsync also proves that none of them is the secret.
        var output = await node.RunAsync(0, "--yes", "trace");

        AssertContains(
            "pct create 105 local:vztmpl/debian-13-standard_13.6-1_amd64.tar.zst --hostname jarvis --unprivileged 1 ",
            node.Read("calls")
        );
        AssertContains("--cores 2 --memory 1024 ", node.Read("calls"));
        AssertContains("--rootfs local-lvm:8 --net0 name=eth0,bridge=vmbr0,ip=dhcp --onboot 1", node.Read("calls"));
        Assert.Equal("1.0.0", node.Read($"{Container}/fs/version"));
        Assert.False(File.Exists(node.GetPath("state/host/version")));
        Assert.Equal("JarvisMonitor Sys.Syslog", node.Read("state/roles"));

        var cluster = ReadCluster(node);
        Assert.Equal(("home-lab", "Home-Lab"), (cluster.Key, cluster.Name));
        Assert.Equal(["192.0.2.12:8006", "[2001:db8::11]:8006"], cluster.Endpoints.Select(uri => uri.Authority));
        Assert.Equal(["A1", "B2"], cluster.Fingerprints.Select(fingerprint => fingerprint[..2]));
        Assert.All(cluster.Fingerprints, fingerprint => Assert.Matches("^([0-9A-F]{2}:){31}[0-9A-F]{2}$", fingerprint));
        Assert.Equal("cluster\nCA", node.Read($"{Container}/fs{cluster.CaFile}"));
        Assert.Equal($"jarvis@pve!jarvis={TokenSecret}", node.Read($"{Container}/fs{cluster.TokenFile}"));
        AssertContains($"{cluster.TokenFile} jarvis 0600", node.Read($"{Container}/fs/modes"));
        var settings = ReadSettings(node);
        Assert.Equal("5443", settings["Server:Port"]);
        Assert.Equal("/var/lib/jarvis/data", settings["Data:Folder"]);

        Assert.Equal("net.ipv4.ping_group_range = 0 65535", node.Read($"{Container}/fs/sysctl"));
        AssertContains("Skip SSH. Add --ssh", output);
        Assert.DoesNotContain("\ninstall.sh: ", output, StringComparison.Ordinal);
        Assert.DoesNotContain(node.Calls, call => call.Contains(" ssh ", StringComparison.Ordinal));

        // The package's own start printed link 1, which the restart invalidated.
        AssertContains("\n    https://192.0.2.50:5443/setup#start-2\n", output);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("--yes --ssh", "file", "", 0)]
    [InlineData("--yes --ssh", "no-terminal", "", 1)]
    [InlineData("", "pipe", "y\ny\n", 0)]
    public async Task SSH_is_explained_and_set_up_on_request_and_an_offline_node_does_not_undo_the_installation(
        string arguments,
        string launch,
        string typed,
        int commandExitCode
    )
    {
        const string HostKey = "Host key of pve2: SHA256:abc (ssh-ed25519)";
        using var node = new InstallerSandbox();
        node.Write("ssh-setup-command", $"echo '{HostKey}'; exit {commandExitCode}");

        var output = await node.RunAsync(commandExitCode == 0 ? 0 : 3, arguments, launch, typed);

        AssertContains("That amounts to root access", output);
        Assert.Equal(HostKey, node.Read($"{Container}/fs/trusted-host-keys"));
        Assert.Equal(commandExitCode != 0, output.Contains("SSH is not set up on every", StringComparison.Ordinal));
        AssertContains("https://192.0.2.50:5443/setup#start-3", output);
    }

    [Fact]
    public async Task On_Debian_the_link_is_printed_with_the_IP_address_and_with_the_host_name()
    {
        using var machine = new InstallerSandbox(Debian);

        AssertContains(
            "\n    https://192.0.2.60:5443/setup#start-1\n    https://jarvis:5443/setup#start-1\n",
            await machine.RunAsync(0, "--yes")
        );
    }

    [Fact]
    public async Task On_Debian_the_mode_is_ignored_and_the_options_of_a_container_are_refused()
    {
        using var machine = new InstallerSandbox(Debian);

        AssertContains("--ctid applies only to a Proxmox VE node.", await machine.RunAsync(2, "--yes --ctid 105"));
        AssertContains("Ignore --mode.", await machine.RunAsync(0, "--yes --mode manage"));
    }

    [Fact]
    public async Task A_failure_keeps_the_user_role_permissions_and_template_that_existed_before()
    {
        using var node = new InstallerSandbox();
        node.Write("state/users", "jarvis@pve\n");
        node.Write("state/tokens", "jarvis@pve!laptop\n");
        node.Write("state/roles", "JarvisMonitor Sys.Syslog\n");
        node.Write("state/acl", "/ jarvis@pve PVEAuditor\n/ jarvis@pve!laptop PVEAuditor\n");
        node.Write("state/templates", "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst\n");
        node.Write("fail", "systemctl restart");
        var before = node.ReadState();

        AssertContains("Jarvis did not start", await node.RunAsync(1, "--yes"));

        Assert.Contains("pveum user token remove jarvis@pve jarvis", node.Calls);
        Assert.Equal(before, node.ReadState());
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("fail", "pveam download", 1, "Cannot download debian-13")]
    [InlineData("skip", "pveam download", 1, "Cannot download debian-13")]
    [InlineData("fail", "pct create", 1, "Cannot create container 105.")]
    [InlineData("fail", "pct start", 1, "Cannot start container 105.")]
    [InlineData("fail", "ip -4", 1, "ip: injected failure\ninstall.sh: Cannot read the IP address of container 105.")]
    [InlineData("skip", "ip -4", 1, "Container 105 got no IPv4 address on vmbr0.")]
    [InlineData("fail", "pct push", 1, "Cannot copy the package")]
    [InlineData("skip", "pct push", 1, "The package in container 105 is incomplete.")]
    [InlineData("fail", "apt-get install", 1, "apt-get could not install the package.")]
    [InlineData("kill", "apt-get install", 1, "'pct exec' was ended by SIGKILL.")]
    [InlineData("fail", "pveum user add", 1, "failed with exit code 255: pveum user add")]
    [InlineData("fail", "pveum user token add", 1, "failed with exit code 255: pveum user token add")]
    [InlineData("fail", "dd of=/etc/jarvis/cluster.token", 1, "Cannot store the API token")]
    [InlineData("fail", "pveum role add", 1, "failed with exit code 255: pveum role add")]
    [InlineData("fail", "pveum acl modify /access", 1, "failed with exit code 255: pveum acl modify /access")]
    [InlineData("fail", "dd of=/etc/jarvis/jarvis.json", 1, "Cannot write /etc/jarvis/jarvis.json")]
    [InlineData("fail", "systemctl restart", 1, "Jarvis did not start.")]
    [InlineData("fail", "pct set", 1, "Cannot tag container 105.")]
    [InlineData("interrupt", "pct create", 143, "Cancelled by SIGTERM.")]
    [InlineData("interrupt", "pveum user token add", 143, "Cancelled by SIGTERM.")]
    public async Task A_failure_at_any_step_is_named_and_leaves_nothing_behind(
        string fault,
        string command,
        int exitCode,
        string message
    )
    {
        using var node = new InstallerSandbox();
        node.Write(fault, command);

        AssertContains(message, await node.RunAsync(exitCode, "--yes --mode manage"));

        Assert.Contains(node.Calls, call => call.StartsWith(command, StringComparison.Ordinal));
        Assert.Empty(node.ReadState());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_failed_package_query_is_not_taken_for_a_missing_package()
    {
        using var machine = new InstallerSandbox(Debian);
        machine.Write("fail", "dpkg-query");

        AssertContains(
            "dpkg-query: injected failure\ninstall.sh: Cannot read the installed packages on this machine.",
            await machine.RunAsync(1, "--yes")
        );
        Assert.Empty(machine.ReadState());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_container_that_took_the_id_first_is_not_destroyed()
    {
        using var node = new InstallerSandbox();
        node.Write("id-taken");

        await node.RunAsync(1, "--yes");

        Assert.Equal(
            ["guests/105/description: Another user's container", "guests/105/status: stopped"],
            node.ReadState()
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_problem_that_doctor_finds_is_reported_and_the_installation_is_kept()
    {
        using var node = new InstallerSandbox();
        node.Write("fail", "runuser");

        var output = await node.RunAsync(3, "--yes");

        AssertContains("jarvis doctor found a problem", output);
        AssertContains("/setup#start-2", output);
        Assert.Equal("running", node.Read($"{Container}/status"));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("9", "--dry-run --yes", "file", "", 0, "Dry run: nothing was changed.")]
    [InlineData(Debian, "--dry-run", "file", "", 0, "Dry run: nothing was changed.")]
    [InlineData("9", "", "no-terminal", "", 1, "There is no terminal to ask for confirmation.")]
    [InlineData("9", "", "pipe", "n\n", 1, "Cancelled.")]
    [InlineData(Debian, "", "pipe", "\n", 1, "Cancelled.")]
    public async Task Without_consent_the_plan_is_shown_and_nothing_changes(
        string machine,
        string arguments,
        string launch,
        string typed,
        int exitCode,
        string message
    )
    {
        using var sandbox = new InstallerSandbox(machine);

        var output = await sandbox.RunAsync(exitCode, arguments, launch, typed);

        AssertContains("- Install Jarvis 1.0.0", output);
        AssertContains(message, output);
        Assert.Empty(sandbox.ReadState());
        Assert.DoesNotContain("pveam update", sandbox.Calls);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_piped_script_asks_on_the_terminal_and_uses_the_options()
    {
        using var node = new InstallerSandbox("8");
        node.Write("standalone");

        var output = await node.RunAsync(
            0,
            $"--package https://downloads.test/{Package} --ip=192.0.2.50/24 --gateway 192.0.2.1 --bridge vmbr1 --vlan 20",
            "pipe",
            "y\n"
        );

        AssertContains("Continue? [y/N]", output);
        AssertContains("debian-12-standard_12.12-1_amd64", node.Read("state/templates"));
        AssertContains("--net0 name=eth0,bridge=vmbr1,ip=192.0.2.50/24,gw=192.0.2.1,tag=20 ", node.Read("calls"));
        Assert.Equal("pve2", ReadCluster(node).Key);
        Assert.DoesNotContain("--expire", node.Read("calls"), StringComparison.Ordinal);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("""{"token-policy":{"require-expiry":1}}""", 365)]
    [InlineData("""{"token-policy":{"max-lifetime":7776000}}""", 90)]
    public async Task The_token_expires_if_the_token_policy_requires_it(string options, int days)
    {
        using var node = new InstallerSandbox("9");
        node.Write("datacenter-options", options);

        AssertContains($"The token ends in {days} days", await node.RunAsync(0, "--yes", "no-terminal"));

        AssertContains("--privsep 1 --expire ", node.Read("calls"));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("9", $"{Container}/fs")]
    [InlineData(Debian, "state/host")]
    public async Task A_second_run_upgrades_only_the_package_and_refuses_a_downgrade(string machine, string root)
    {
        using var sandbox = new InstallerSandbox(machine);
        AssertContains("/setup#start-", await sandbox.RunAsync(0, "--yes", "no-terminal"));
        sandbox.Write($"{root}/var/lib/jarvis/data/accounts", "admin");
        var before = ReadStateWithoutPackage();
        AssertContains("already installed", await sandbox.RunAsync(0, "--yes"));
        sandbox.AddPackage("1.1.0");

        sandbox.Write("fail", "apt-get install");
        AssertContains("nothing was removed", await sandbox.RunAsync(1, "--yes --package jarvis_1.1.0_amd64.deb"));
        File.Delete(sandbox.GetPath("fail"));
        var output = await sandbox.RunAsync(0, "--yes --package jarvis_1.1.0_amd64.deb");
        AssertContains("does not downgrade", await sandbox.RunAsync(1, $"--yes --package {Package}"));

        AssertContains("from 1.0.0 to 1.1.0", output);
        Assert.DoesNotContain("/setup#", output, StringComparison.Ordinal);
        Assert.Equal("1.1.0", sandbox.Read($"{root}/version"));
        Assert.Equal(before, ReadStateWithoutPackage());

        List<string> ReadStateWithoutPackage() =>
            [
                .. sandbox
                    .ReadState()
                    .Where(line => !line.Contains("/version: ", StringComparison.Ordinal))
                    .Where(line => !line.Contains("/invocation: ", StringComparison.Ordinal))
                    .Where(line => !line.Contains("/var/tmp/", StringComparison.Ordinal)),
            ];
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failure_on_Debian_purges_the_package_only_if_there_was_no_data(bool hasData)
    {
        using var machine = new InstallerSandbox(Debian);
        machine.Write("fail", "systemctl start");
        if (hasData)
        {
            machine.Write("state/host/var/lib/jarvis/data/accounts", "admin");
        }

        await machine.RunAsync(1, "--yes");

        Assert.Equal(hasData, File.Exists(machine.GetPath("state/host/version")));
        Assert.Equal(hasData, File.Exists(machine.GetPath("state/host/var/lib/jarvis/data/accounts")));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_local_unit_is_refused_before_anything_is_installed()
    {
        using var machine = new InstallerSandbox(Debian);
        machine.Write("state/host/etc/systemd/system/jarvis.service", "[Service]\n");

        AssertContains("would override the package's unit", await machine.RunAsync(1, "--yes"));

        Assert.False(File.Exists(machine.GetPath("state/host/version")));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData($"downloads/{Package}", "Package: jarvis\n", "", "Checksum mismatch")]
    [InlineData("downloads/SHA256SUMS", "<html>Not found</html>", "", "does not have exactly one checksum")]
    [InlineData("fail", "curl", $"--package https://downloads.test/{Package}", "Cannot read the package")]
    [InlineData("not-root", "", "", "Run install.sh as root.")]
    [InlineData("no-quorum", "", "", "The cluster has no quorum")]
    [InlineData("fail", "pvesh get /cluster/resources", "", "Cannot list the cluster's guests.")]
    [InlineData("fail", "pveum acl list", "", "Cannot list the Proxmox VE permissions.")]
    [InlineData("state/roles", "JarvisMonitor Sys.Syslog VM.PowerMgmt\n", "", "already exists and has VM.PowerMgmt")]
    [InlineData("state/tokens", "jarvis@pve!jarvis\n", "", "Choose another name with --token-name")]
    [InlineData("unused", "", "--ctid 100", "ID 100 belongs to a VM.")]
    [InlineData("unused", "", "--ctid 101", "Container 101 is on node pve1.")]
    [InlineData("unused", "", "--storage small", "Storage small has less than 8 GiB free.")]
    [InlineData("unused", "", "--storage offline", "has no active storage offline")]
    [InlineData("unused", "", "--bridge vmbr9", "has no bridge vmbr9.")]
    public async Task An_obstacle_is_named_before_anything_changes(
        string file,
        string content,
        string arguments,
        string message
    )
    {
        using var node = new InstallerSandbox();
        node.Write("state/users", "jarvis@pve\n");
        node.Write(file, content);
        var before = node.ReadState();

        var output = await node.RunAsync(1, $"--yes {arguments}");

        AssertContains(message, output);
        Assert.DoesNotContain("==>", output, StringComparison.Ordinal);
        Assert.Equal(before, node.ReadState());
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("--force", "Unknown option '--force'.")]
    [InlineData("--package --yes", "--package needs a value.")]
    [InlineData("--yes=no", "--yes takes no value.")]
    [InlineData("--mode admin", "--mode must be monitor or manage, not 'admin'.")]
    [InlineData("--ctid 99", "--ctid must be a whole number from 100 to 999999999, not '99'.")]
    [InlineData("--bridge vmbr0,firewall=0", "--bridge must be an interface name")]
    [InlineData("--ip 192.0.2.50", "--ip must be dhcp or an address such as")]
    [InlineData("--ip 192.0.2.50/24", "A static --ip needs --gateway.")]
    [InlineData($"--package http://downloads.test/{Package}", "Use https:// or --sha256.")]
    [InlineData($"--package https://user:password@downloads.test/{Package}", "must not contain credentials")]
    public async Task An_invalid_option_is_refused_by_name(string arguments, string message)
    {
        using var node = new InstallerSandbox();

        AssertContains(message, await node.RunAsync(2, arguments));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("HASH *NAME\r\n", "utf-8")]
    [InlineData("HASH  ./dist/NAME", "utf-8")]
    [InlineData("HASH\tNAME \r\n", "utf-16")]
    [InlineData("SHA256 (NAME) = HASH\n", "us-ascii")]
    public async Task The_checksum_list_is_read_however_it_was_saved(string format, string encoding)
    {
        using var machine = new InstallerSandbox(Debian);
        var checksum = machine.AddPackage("1.0.0");
        var list = format
            .Replace("HASH", checksum.ToUpperInvariant(), StringComparison.Ordinal)
            .Replace("NAME", Package, StringComparison.Ordinal);
        await File.WriteAllTextAsync(
            machine.GetPath("downloads/SHA256SUMS"),
            list,
            Encoding.GetEncoding(encoding),
            TestContext.Current.CancellationToken
        );

        AssertContains($"Verified Jarvis 1.0.0 (SHA-256 {checksum}).", await machine.RunAsync(0, "--dry-run"));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_package_needs_a_checksum_and_the_machines_architecture()
    {
        using var machine = new InstallerSandbox(Debian);
        var checksum = machine.AddPackage("1.0.0", "arm64");
        File.Delete(machine.GetPath("downloads/SHA256SUMS"));

        AssertContains("Cannot read SHA256SUMS.", await machine.RunAsync(1, "--yes"));
        AssertContains(
            "The package is for arm64, but this machine is amd64.",
            await machine.RunAsync(1, $"--yes --package jarvis_1.0.0_arm64.deb --sha256 {checksum}")
        );
        Assert.Empty(machine.ReadState());
    }

    private static void AssertContains(string expected, string actual) =>
        Assert.True(actual.Contains(expected, StringComparison.Ordinal), $"'{expected}' is not in:\n{actual}");

    private static IConfigurationRoot ReadSettings(InstallerSandbox node) =>
        new ConfigurationBuilder().AddJsonFile(node.GetPath($"{Container}/fs/etc/jarvis/jarvis.json")).Build();

    private static ClusterOptions ReadCluster(InstallerSandbox node) =>
        Assert.Single(
            ReadSettings(node)
                .GetSection("Clusters")
                .Get<List<ClusterOptions>>(binder => binder.ErrorOnUnknownConfiguration = true)
                ?? []
        );
}
