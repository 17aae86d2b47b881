using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using Jarvis.Server.Ssh;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Ssh;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class HostKeyTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Nothing_runs_until_an_administrator_has_compared_the_key_and_accepted_it()
    {
        await using var rig = await SshRig.StartAsync();
        var fingerprint = await rig.Host.FingerprintAsync();
        Assert.Equal("untried", (await rig.NodeAsync("pve1")).GetProperty("state").GetString());

        Assert.Equal(
            SshTrouble.KeyUnknown,
            (await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true")))).Trouble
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
            SshTrouble.KeyUnknown,
            (await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true")))).Trouble
        );

        var (accepted, host) = await rig.AcceptAsync(fingerprint);
        Assert.Equal(
            (HttpStatusCode.OK, "ready", "admin"),
            (accepted, host.GetProperty("state").GetString(), host.GetProperty("acceptedBy").GetString())
        );
        Assert.Equal(0, (await rig.RunAsync(new("true"))).ExitCode);
    }

    [Fact]
    public async Task D22_another_host_key_than_the_accepted_one_is_refused_and_told_once()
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
            SshTrouble.KeyChanged,
            (await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true")))).Trouble
        );
        using var answer = await rig.Server.SendAsync(
            HttpMethod.Get,
            "/api/events?type=ssh.host-key-changed",
            rig.Bearer
        );
        var text = await answer.Content.ReadAsStringAsync(Stop);
        Assert.Single(System.Text.RegularExpressions.Regex.Matches(text, "\"ssh\\.host-key-changed\""));
        Assert.Contains("critical", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_failed_is_not_tried_at_once_again_unless_an_administrator_has_done_something_about_it()
    {
        await using var rig = await SshRig.StartAsync();
        var (files, host) = (
            rig.Server.Services.GetRequiredService<RemoteFiles>(),
            rig.Server.Services.GetRequiredService<SshHosts>().Get("lab", "pve1")
        );
        for (var i = 0; i < 2; i++)
        {
            Assert.Equal(
                SshTrouble.KeyUnknown,
                (await Assert.ThrowsAsync<SshFailedException>(() => files.FindAsync(host, "/tmp", Stop))).Trouble
            );
        }

        Assert.Equal(HttpStatusCode.OK, (await rig.AcceptAsync(await rig.Host.FingerprintAsync())).Status);
        Assert.Equal("/tmp", (await files.FindAsync(host, "/tmp", Stop)).Path);

        await rig.Host.ReplaceHostKeyAsync();
        await rig.TestAsync();
        await rig
            .Server.Services.GetRequiredService<HostKeys>()
            .AcceptAsync(host, new("ssh-ed25519", await rig.Host.FingerprintAsync()), "admin", Stop);
        Assert.Equal(
            SshTrouble.KeyChanged,
            (await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true")))).Trouble
        );
        rig.Server.Time.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(0, (await rig.RunAsync(new("true"))).ExitCode);
    }

    [Fact]
    public async Task A_node_that_is_not_set_up_says_how_that_is_done()
    {
        await using var rig = await SshRig.StartAsync();
        Assert.Equal("notSetUp", (await rig.NodeAsync("pve2")).GetProperty("state").GetString());
        var failure = await Assert.ThrowsAsync<SshFailedException>(() => rig.RunAsync(new("true"), "pve2"));
        Assert.Contains("Ssh:Hosts:0:KeyFile", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_key_that_cannot_be_opened_is_told_as_such_whatever_its_form()
    {
        using var folder = new TestFolder();
        var (key, word) = (folder.File("key"), folder.File("word"));
        await File.WriteAllTextAsync(word, "wrong", Stop);
        using var made = RSA.Create(2048);
        foreach (
            var text in new[]
            {
                made.ExportEncryptedPkcs8PrivateKeyPem(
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
                SshClients.PublicKey(new("lab", "pve1", "127.0.0.1", 22, "jarvis", key, word, ""))
            );
            Assert.Equal(SshTrouble.Refused, failure.Trouble);
        }
    }

    [Fact]
    public async Task A_key_may_be_with_an_agent_that_alone_has_its_private_half()
    {
        await using var rig = await SshRig.StartAcceptedAsync();
        using var folder = new TestFolder();
        var host = rig.Server.Services.GetRequiredService<SshHosts>().Get("lab", "pve1") with
        {
            KeyFile = $"{rig.Host.KeyFile}.pub",
            PassphraseFile = "",
        };
        var commands = rig.Server.Services.GetRequiredService<SshCommands>();
        var (socket, word) = (folder.File("agent"), folder.File("word"));
        await File.WriteAllTextAsync(word, $"#!/bin/sh\ncat '{rig.Host.PassphraseFile}'\n", Stop);
        File.SetUnixFileMode(word, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        using var agent = Process.Start(
            new ProcessStartInfo("ssh-agent", ["-D", "-a", socket]) { RedirectStandardOutput = true }
        )!;
        try
        {
            Assert.Contains(
                "SSH_AUTH_SOCK",
                Assert.Throws<SshFailedException>(() => SshClients.PublicKey(host)).Message,
                StringComparison.Ordinal
            );
            // It says where it listens once it does.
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
                $"SSH_ASKPASS={word}",
                "SSH_ASKPASS_REQUIRE=force",
                "ssh-add",
                "-q",
                rig.Host.KeyFile
            );
            // What failed is not tried again at once.
            rig.Server.Time.Advance(TimeSpan.FromSeconds(2));
            Assert.Equal(0, (await commands.RunAsync(host, new("true"), Stop)).ExitCode);
            Assert.Equal(File.ReadAllText(host.KeyFile).Split(' ')[1], SshClients.PublicKey(host).Split(' ')[1]);
        }
        finally
        {
            Environment.SetEnvironmentVariable("SSH_AUTH_SOCK", null);
            agent.Kill();
        }
    }

    [Fact]
    public async Task The_line_for_a_node_makes_the_account_lets_the_key_in_and_shows_the_host_s_own_as_often_as_it_is_run()
    {
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess,
            "makes an account, in a copy of /etc that only root can put in its place"
        );
        await using var other = await Sshd.StartAsync();
        await using var rig = await SshRig.StartAsync(
            ("Ssh:Hosts:1:Node", "pve2"),
            ("Ssh:Hosts:1:KeyFile", other.KeyFile),
            ("Ssh:Hosts:1:PassphraseFile", other.PassphraseFile)
        );
        other.StandIn("visudo", "test -s \"$2\"");
        var line = (await rig.NodeAsync("pve2")).GetProperty("setUpLine").GetString();
        var key = string.Join(' ', (await File.ReadAllTextAsync($"{other.KeyFile}.pub", Stop)).Split(' ')[..2]);

        var said = await Sshd.RunAsync(
            "unshare",
            "--mount",
            "bash",
            "-ec",
            $"""
            cp -a /etc {other.Programs}/etc
            mount --bind {other.Programs}/etc /etc
            mount -t tmpfs none /home
            mkdir -p /etc/sudoers.d /etc/ssh
            cp {rig.Host.PublicKeyFile} /etc/ssh/ssh_host_ed25519_key.pub
            PATH={other.Path}
            {line}
            {line}
            id -un jarvis
            stat -c '%U %a' /home/jarvis/.ssh /home/jarvis/.ssh/authorized_keys
            grep -c '{key}' /home/jarvis/.ssh/authorized_keys
            """
        );

        Assert.Equal(2, said.Split(await rig.Host.FingerprintAsync()).Length - 1);
        Assert.EndsWith("\njarvis\njarvis 700\njarvis 600\n1\n", said, StringComparison.Ordinal);
    }
}
