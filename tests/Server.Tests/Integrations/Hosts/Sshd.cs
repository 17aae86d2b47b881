using System.Diagnostics;
using System.Globalization;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>
/// An OpenSSH server on the loopback interface, with its own keys, that accepts the user who runs the tests. A folder
/// first on its PATH holds stubs for programs that would change this machine.
/// </summary>
internal sealed class Sshd : IAsyncDisposable
{
    private const string Passphrase = "a word for the key";
    private static readonly TimeSpan StartTimeout = TestTimeout.Hang;
    private readonly TestFolder _folder = TestFolder.CreateForNode();
    private Process? _process;

    private Sshd() { }

    public int Port { get; private set; }

    public string KeyFile => _folder.File("user");

    public string PassphraseFile => _folder.File("passphrase");

    /// <summary>The host's public key.</summary>
    public string PublicKeyFile => _folder.File("host.pub");

    /// <summary>The folder of stub programs, which take precedence over the machine's own.</summary>
    public string StubFolder => _folder.File("bin");

    public string Path => $"{StubFolder}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    public static string User => Environment.UserName;

    public static bool IsInstalled => File.Exists("/usr/sbin/sshd");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<Sshd> StartAsync()
    {
        QuickRun.SkipServerTest();
        Assert.SkipUnless(IsInstalled, "apt-get install openssh-server");
        var server = new Sshd();
        Directory.CreateDirectory(server.StubFolder);
        await server.GenerateKeyAsync("host", "");
        await File.WriteAllTextAsync(server.PassphraseFile, $"{Passphrase}\n", Stop);
        await server.GenerateKeyAsync("user", Passphrase);
        File.Copy(server._folder.File("user.pub"), server._folder.File("authorized"));
        // Bash reads this before each command, so the greeting appears ahead of the command's output.
        await File.WriteAllTextAsync(server._folder.File(".bashrc"), "echo Welcome 24\n", Stop);
        // A sudo stub for test runs without root.
        server.AddStub(
            "sudo",
            $"[ \"$2\" != -l ] || exec echo {string.Join(' ', NodeSetupCommand.AptEnvironment.Select(v => v.Name))}; "
                + "while [ \"$1\" != -- ]; do shift; done; shift; exec \"$@\""
        );
        // An upgrade must not depend on this machine's packages, or find its services and restart them.
        server.AddStub("apt-cache", "exit 0");
        server.AddStub("dpkg-query", "exit 0");
        server.AddStub("find", "[ \"$1\" = /proc ] || exec /usr/bin/find \"$@\"");
        // Normally created by Debian's ssh service, which does not run on test machines.
        if (Environment.IsPrivilegedProcess)
        {
            Directory.CreateDirectory("/run/sshd");
        }

        server.Port = FreePort();
        await server.RunAsync();
        return server;
    }

    /// <summary>Adds a stub program as an <c>sh</c> script.</summary>
    public void AddStub(string name, string script)
    {
        var file = System.IO.Path.Combine(StubFolder, name);
        File.WriteAllText(file, $"#!/bin/sh\n{script}\n");
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    /// <summary>Accepts another key, given as an <c>authorized_keys</c> line.</summary>
    public void Authorize(string publicKey) => File.AppendAllText(_folder.File("authorized"), $"{publicKey}\n");

    /// <summary>Returns the settings that point a node at this server.</summary>
    public (string Key, string Value)[] Settings(string node, int index = 0) =>
        [
            ($"Ssh:Hosts:{index}:Node", node),
            ($"Ssh:Hosts:{index}:Address", "127.0.0.1"),
            ($"Ssh:Hosts:{index}:Port", Port.ToString(CultureInfo.InvariantCulture)),
            ($"Ssh:Hosts:{index}:User", User),
            ($"Ssh:Hosts:{index}:KeyFile", KeyFile),
            ($"Ssh:Hosts:{index}:PassphraseFile", PassphraseFile),
            ($"Ssh:Hosts:{index}:Path", Path),
        ];

    /// <summary>The host key fingerprint as <c>ssh-keygen -l</c> prints it.</summary>
    public async Task<string> FingerprintAsync() => (await RunAsync("ssh-keygen", "-lf", PublicKeyFile)).Split(' ')[1];

    /// <summary>Kills the server and all its connections.</summary>
    public async Task StopAsync()
    {
        if (_process is not { } process)
        {
            return;
        }

        process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync(CancellationToken.None);
        process.Dispose();
        _process = null;
    }

    /// <summary>Restarts the server, dropping all connections.</summary>
    public async Task RestartAsync()
    {
        await StopAsync();
        await RunAsync();
    }

    /// <summary>Restarts with a new host key, as after a reinstallation or in an interception.</summary>
    public async Task ReplaceHostKeyAsync()
    {
        await GenerateKeyAsync("host", "");
        await RestartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _folder.Dispose();
    }

    private async Task RunAsync()
    {
        await File.WriteAllTextAsync(
            _folder.File("conf"),
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                Port {Port}
                ListenAddress 127.0.0.1
                HostKey {_folder.File("host")}
                AuthorizedKeysFile {_folder.File("authorized")}
                PidFile none
                StrictModes no
                UsePAM no
                MaxStartups 100
                Subsystem sftp internal-sftp
                SetEnv HOME={_folder.Path}
                """
            ),
            Stop
        );
        _process = Process.Start(
            new ProcessStartInfo("/usr/sbin/sshd", ["-D", "-e", "-f", _folder.File("conf")])
            {
                RedirectStandardError = true,
            }
        )!;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        timeout.CancelAfter(StartTimeout);
        while (await _process.StandardError.ReadLineAsync(timeout.Token) is { } line)
        {
            if (line.StartsWith("Server listening", StringComparison.Ordinal))
            {
                break;
            }

            Assert.False(_process.HasExited, line);
        }

        // Drain later output, so that the pipe does not fill up.
        _ = _process.StandardError.ReadToEndAsync(CancellationToken.None);
    }

    private async Task GenerateKeyAsync(string name, string passphrase)
    {
        File.Delete(_folder.File(name));
        // One KDF round instead of 16: the key is decrypted for every connection.
        await RunAsync("ssh-keygen", "-q", "-a", "1", "-t", "ed25519", "-N", passphrase, "-f", _folder.File(name));
    }

    /// <summary>Runs a local program, asserts that it succeeds, and returns its output.</summary>
    public static async Task<string> RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true })!;
        var output = await process.StandardOutput.ReadToEndAsync(Stop);
        await process.WaitForExitAsync(Stop);
        Assert.Equal(0, process.ExitCode);
        return output;
    }

    public static int FreePort() => TestPorts.Next();
}
