using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using Jarvis.Integrations.Hosts;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Integrations.Hosts;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class HostKeyTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_command_runs_until_an_administrator_accepts_the_host_key()
    {
        await using var rig = await SshRig.StartAsync();
        var fingerprint = await rig.Host.FingerprintAsync();
        Assert.Equal("untried", (await rig.GetNodeAsync("pve1")).GetProperty("state").GetString());

        Assert.Equal(
            SshErrorKind.KeyUnknown,
            (await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true")))).Kind
        );
        var first = await rig.TestAsync();
        Assert.Equal(
            ("keyUnknown", fingerprint),
            (
                first.GetProperty("state").GetString(),
                first.GetProperty("offered").GetProperty("fingerprint").GetString()
            )
        );

        var (refused, problem) = await rig.AcceptAsync("SHA256:" + new string('A', 43));
        Assert.Equal((HttpStatusCode.Conflict, "HOST_KEY_OTHER"), (refused, problem.GetProperty("code").GetString()));
        Assert.Equal(
            SshErrorKind.KeyUnknown,
            (await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true")))).Kind
        );

        var (accepted, host) = await rig.AcceptAsync(fingerprint);
        Assert.Equal(
            (HttpStatusCode.OK, "ready", "admin"),
            (accepted, host.GetProperty("state").GetString(), host.GetProperty("acceptedBy").GetString())
        );
        Assert.Equal(0, (await rig.RunAsync(new("true"))).ExitCode);
    }

    [Fact]
    public async Task D22_a_changed_host_key_is_rejected_and_reported_once()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        var before = await rig.Host.FingerprintAsync();
        await rig.Host.ReplaceHostKeyAsync();

        for (var i = 0; i < 2; i++)
        {
            var host = await rig.TestAsync();
            Assert.Equal("keyChanged", host.GetProperty("state").GetString());
            Assert.Equal(
                (before, await rig.Host.FingerprintAsync()),
                (
                    host.GetProperty("accepted").GetProperty("fingerprint").GetString(),
                    host.GetProperty("offered").GetProperty("fingerprint").GetString()
                )
            );
        }

        Assert.Equal(
            SshErrorKind.KeyChanged,
            (await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true")))).Kind
        );
        using var response = await rig.Server.SendAsync(
            HttpMethod.Get,
            "/api/events?type=ssh.host-key-changed",
            rig.Bearer
        );
        var text = await response.Content.ReadAsStringAsync(Stop);
        Assert.Single(System.Text.RegularExpressions.Regex.Matches(text, "\"ssh\\.host-key-changed\""));
        Assert.Contains("critical", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failed_connection_is_not_retried_at_once_unless_an_administrator_fixed_it()
    {
        await using var rig = await SshRig.StartAsync();
        var (files, host) = (
            rig.Server.Services.GetRequiredService<RemoteFileReader>(),
            rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1")
        );
        for (var i = 0; i < 2; i++)
        {
            Assert.Equal(
                SshErrorKind.KeyUnknown,
                (await Assert.ThrowsAsync<SshFailedException>(() => files.ResolveAsync(host, "/tmp", Stop))).Kind
            );
        }

        Assert.Equal(HttpStatusCode.OK, (await rig.AcceptAsync(await rig.Host.FingerprintAsync())).Status);
        Assert.Equal("/tmp", (await files.ResolveAsync(host, "/tmp", Stop)).Path);

        await rig.Host.ReplaceHostKeyAsync();
        await rig.TestAsync();
        await rig
            .Server.Services.GetRequiredService<HostKeyStore>()
            .AcceptAsync(host, new("ssh-ed25519", await rig.Host.FingerprintAsync()), "admin", Stop);
        Assert.Equal(
            SshErrorKind.KeyChanged,
            (await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true")))).Kind
        );
        rig.Server.Time.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(0, (await rig.RunAsync(new("true"))).ExitCode);
    }

    [Fact]
    public async Task The_error_for_an_unconfigured_node_names_the_setting()
    {
        await using var rig = await SshRig.StartAsync();
        Assert.Equal("notSetUp", (await rig.GetNodeAsync("pve2")).GetProperty("state").GetString());
        var failure = await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true"), "pve2"));
        Assert.Contains("Settings → SSH", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unusable_private_key_is_reported_in_every_format()
    {
        using var folder = new TestFolder();
        var (key, passphraseFile) = (folder.File("key"), folder.File("word"));
        await File.WriteAllTextAsync(passphraseFile, "wrong", Stop);
        using var rsa = RSA.Create(2048);
        foreach (
            var text in new[]
            {
                rsa.ExportEncryptedPkcs8PrivateKeyPem(
                    "right",
                    new(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 10)
                ),
                "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n",
                $"-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,{new string('A', 32)}\n\n{Convert.ToBase64String(new byte[64])}\n-----END RSA PRIVATE KEY-----\n",
            }
        )
        {
            await File.WriteAllTextAsync(key, text, Stop);
            var failure = Assert.Throws<SshFailedException>(() =>
                SshClientFactory.GetPublicKey(new("lab", "pve1", "127.0.0.1", 22, "jarvis", key, passphraseFile, ""))
            );
            Assert.Equal(SshErrorKind.Refused, failure.Kind);
        }
    }

    [Fact]
    public async Task The_private_key_can_be_held_by_an_SSH_agent()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        using var folder = new TestFolder();
        var host = rig.Server.Services.GetRequiredService<SshHostResolver>().Get("lab", "pve1") with
        {
            KeyFile = $"{rig.Host.KeyFile}.pub",
            PassphraseFile = "",
        };
        var commands = rig.Server.Services.GetRequiredService<SshCommandRunner>();
        var (socket, passphraseFile) = (folder.File("agent"), folder.File("word"));
        await File.WriteAllTextAsync(passphraseFile, $"#!/bin/sh\ncat '{rig.Host.PassphraseFile}'\n", Stop);
        File.SetUnixFileMode(passphraseFile, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        using var agent = Process.Start(
            new ProcessStartInfo("ssh-agent", ["-D", "-a", socket]) { RedirectStandardOutput = true }
        )!;
        try
        {
            Assert.Contains(
                "SSH_AUTH_SOCK",
                Assert.Throws<SshFailedException>(() => SshClientFactory.GetPublicKey(host)).Message,
                StringComparison.Ordinal
            );
            // The agent prints its socket path once it is listening.
            await agent.StandardOutput.ReadLineAsync(Stop);
            Environment.SetEnvironmentVariable("SSH_AUTH_SOCK", socket);
            Assert.Contains(
                "ssh-add",
                (
                    await Assert.ThrowsAsync<SshFailedException>(() => commands.RunAsync(host, new("true"), Stop))
                ).Message,
                StringComparison.Ordinal
            );

            await Sshd.RunAsync(
                "env",
                $"SSH_ASKPASS={passphraseFile}",
                "SSH_ASKPASS_REQUIRE=force",
                "ssh-add",
                "-q",
                rig.Host.KeyFile
            );
            // Wait out the retry delay after the failure.
            rig.Server.Time.Advance(TimeSpan.FromSeconds(2));
            Assert.Equal(0, (await commands.RunAsync(host, new("true"), Stop)).ExitCode);
            Assert.Equal(
                File.ReadAllText(host.KeyFile).Split(' ')[1],
                SshClientFactory.GetPublicKey(host).Split(' ')[1]
            );
        }
        finally
        {
            Environment.SetEnvironmentVariable("SSH_AUTH_SOCK", null);
            agent.Kill();
        }
    }

    [Fact]
    public async Task The_setup_command_creates_the_account_authorizes_the_key_and_prints_the_host_key_idempotently()
    {
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess,
            "creates an account in a bind-mounted copy of /etc, which requires root"
        );
        await using var other = await Sshd.StartAsync();
        await using var rig = await SshRig.StartAsync(
            ("Ssh:Hosts:1:Node", "pve2"),
            ("Ssh:Hosts:1:KeyFile", other.KeyFile),
            ("Ssh:Hosts:1:PassphraseFile", other.PassphraseFile)
        );
        other.AddStub("visudo", "test -s \"$2\"");
        var setupCommand = (await rig.GetNodeAsync("pve2")).GetProperty("setUpLine").GetString();
        var key = string.Join(' ', (await File.ReadAllTextAsync($"{other.KeyFile}.pub", Stop)).Split(' ')[..2]);

        var output = await Sshd.RunAsync(
            "unshare",
            "--mount",
            "bash",
            "-ec",
            $"""
            cp -a /etc {other.StubFolder}/etc
            mount --bind {other.StubFolder}/etc /etc
            mount -t tmpfs none /home
            mkdir -p /etc/sudoers.d /etc/ssh
            cp {rig.Host.PublicKeyFile} /etc/ssh/ssh_host_ed25519_key.pub
            PATH={other.Path}
            {setupCommand}
            {setupCommand}
            id -un jarvis
            stat -c '%U %a' /home/jarvis/.ssh /home/jarvis/.ssh/authorized_keys
            grep -c '{key}' /home/jarvis/.ssh/authorized_keys
            """
        );

        Assert.Equal(2, output.Split(await rig.Host.FingerprintAsync()).Length - 1);
        Assert.EndsWith("\njarvis\njarvis 700\njarvis 600\n1\n", output, StringComparison.Ordinal);
    }
}
