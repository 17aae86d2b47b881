using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Demo;

/// <summary>The SSH connection details of a simulated node.</summary>
/// <param name="Port">The port on loopback.</param>
/// <param name="Account">The user account on this machine.</param>
/// <param name="KeyFile">The private key for this node.</param>
/// <param name="Fingerprint">The fingerprint of the ed25519 host key.</param>
/// <param name="TerminalOnlyReason">
/// Why the node only supports terminals, which are then shells on this machine. Null if the node has its own
/// namespaces.
/// </param>
internal sealed record DemoHost(
    int Port,
    string Account,
    string KeyFile,
    string Fingerprint,
    string? TerminalOnlyReason
);

/// <summary>
/// Provides SSH hosts for the simulated nodes through an OpenSSH server on loopback, with generated keys. Each node's
/// key leads into that node's namespaces; see <c>demo-node.sh</c>.
/// </summary>
internal sealed partial class DemoShell(
    IOptions<DemoOptions> demo,
    IConfiguration configuration,
    ILogger<DemoShell> log
) : IHostedService, IDisposable
{
    private const string SshdPath = "/usr/sbin/sshd";
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private static readonly TimeSpan ProcessTimeout = TimeSpan.FromSeconds(10);
    private readonly Dictionary<string, DemoHost> _hosts = [];
    private string _unavailableReason =
        "This node is simulated, and SSH access to simulated nodes is disabled. Set Demo:Terminals to enable it.";
    private RunningSshd? _sshd;

    /// <summary>Returns the host of a simulated node, or the reason why it has none.</summary>
    public Result<DemoHost, string> Find(string node)
    {
        if (_sshd is not { } sshd)
        {
            return _unavailableReason;
        }

        if (!HostNamePattern().IsMatch(node))
        {
            return $"{node} is not a valid host name.";
        }

        try
        {
            lock (_hosts)
            {
                return _hosts.TryGetValue(node, out var host) ? host : _hosts[node] = AuthorizeNode(sshd, node);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"This node is simulated, and its SSH key could not be created: {e.Message}";
        }
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!demo.Value.Terminals)
        {
            return;
        }

        if (!File.Exists(SshdPath))
        {
            _unavailableReason =
                "This node is simulated. To use terminals and files on it, install OpenSSH on the machine "
                + "that runs Jarvis (apt-get install openssh-server) and restart Jarvis.";
            return;
        }

        try
        {
            _sshd = await StartSshdAsync(
                Path.Combine(Path.GetFullPath(configuration["Data:Folder"] ?? "data"), "demo", "ssh"),
                cancellationToken
            );
        }
        catch (Exception e)
            when (e
                    is IOException
                        or UnauthorizedAccessException
                        or System.ComponentModel.Win32Exception
                        or InvalidDataException
                        or SocketException
                        or OperationCanceledException
            )
        {
            _unavailableReason = $"This node is simulated, and the demo's OpenSSH server failed to start: {e.Message}";
            LogFailed(e.Message);
        }
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        StopSshd();
        return Task.CompletedTask;
    }

    public void Dispose() => StopSshd();

    private async Task<RunningSshd> StartSshdAsync(string folder, CancellationToken cancellationToken)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new IOException("The demo's OpenSSH server requires Linux.");
        }

        // Removes the keys and process records of a previous run.
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        Directory.CreateDirectory(folder, OwnerOnly | UnixFileMode.UserExecute);
        // The distribution's sshd service normally creates this directory, but it may never have run.
        if (Environment.IsPrivilegedProcess)
        {
            Directory.CreateDirectory("/run/sshd");
        }

        var script = Path.Combine(folder, "node");
        await using (var target = new FileStream(script, NewFileOptions(OwnerOnly | UnixFileMode.UserExecute)))
        await using (var source = typeof(DemoShell).Assembly.GetManifestResourceStream("demo-node.sh")!)
        {
            await source.CopyToAsync(target, cancellationToken);
        }

        // Tests whether namespaces work. The test node exits as soon as it is created, because its standard input is
        // closed. Linux cannot execute the new file itself while a concurrent fork still has it open for writing.
        var namespaceTest = await RunProcessAsync("/bin/sh", [script, "make", "trial"], cancellationToken);
        var terminalOnlyReason =
            namespaceTest.Code == 0
                ? null
                : $"This node is simulated and only supports terminals, because {Environment.UserName} cannot "
                    + $"create namespaces on this machine: {LastErrorLine(namespaceTest.Errors)} "
                    + "Allow user namespaces (sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 on Ubuntu, "
                    + "kernel.unprivileged_userns_clone=1 on older Debian; "
                    + "in a container, the seccomp profile must allow them) and restart Jarvis.";
        if (terminalOnlyReason is not null)
        {
            LogTerminalsOnly(LastErrorLine(namespaceTest.Errors));
        }

        await RunCheckedAsync(
            "ssh-keygen",
            ["-q", "-t", "ed25519", "-N", "", "-C", "jarvis-demo", "-f", Path.Combine(folder, "host")],
            cancellationToken
        );
        var fields = (
            await RunCheckedAsync("ssh-keygen", ["-lf", Path.Combine(folder, "host.pub")], cancellationToken)
        ).Split(' ');
        var fingerprint =
            fields.Length > 1 ? fields[1] : throw new InvalidDataException("ssh-keygen printed no fingerprint.");
        // Bound until sshd listens, so that no other socket is given the port. Both set SO_REUSEADDR.
        using var reservation = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        reservation.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ((IPEndPoint)reservation.LocalEndPoint!).Port;
        // HOME is overridden so that commands do not run the user's shell startup files, which are slow and may print
        // output.
        await File.WriteAllTextAsync(
            Path.Combine(folder, "config"),
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                Port {port}
                ListenAddress 127.0.0.1
                HostKey "{folder}/host"
                AuthorizedKeysFile "{folder}/authorized"
                AuthenticationMethods publickey
                AllowUsers {Environment.UserName}
                DisableForwarding yes
                MaxStartups 100
                PidFile none
                StrictModes no
                UsePAM no
                Subsystem sftp sftp
                {(terminalOnlyReason is null ? $"SetEnv \"HOME={folder}\"" : "")}

                """
            ),
            cancellationToken
        );

        // The wrapper kills sshd when its standard input closes, which happens however this process exits. The nodes
        // exit too, because they read the "life" FIFO.
        var server = Process.Start(
            new ProcessStartInfo(
                "/bin/sh",
                [
                    "-c",
                    "mkfifo -m 600 \"$0\" && exec 9<>\"$0\" && { \"$@\" 9>&- & cat >/dev/null 9>&-; kill $!; }",
                    Path.Combine(folder, "life"),
                    SshdPath,
                    "-D",
                    "-e",
                    "-f",
                    Path.Combine(folder, "config"),
                ]
            )
            {
                RedirectStandardInput = true,
                RedirectStandardError = true,
            }
        ) ?? throw new IOException("/bin/sh did not start.");
        try
        {
            using var timeout = new TimeoutSource(ProcessTimeout, TimeProvider.System, cancellationToken);
            for (var line = ""; !line.StartsWith("Server listening", StringComparison.Ordinal); )
            {
                line = await server.StandardError.ReadLineAsync(timeout.Token)
                    ?? throw new IOException($"sshd exited immediately. {line}");
            }
        }
        catch
        {
            StopSshd(server);
            throw;
        }

        _ = server.StandardError.BaseStream.CopyToAsync(Stream.Null, CancellationToken.None);
        return new(server, folder, port, fingerprint, terminalOnlyReason);
    }

    /// <summary>Creates a node's key and adds it to the authorized keys.</summary>
    private static DemoHost AuthorizeNode(RunningSshd sshd, string node)
    {
        var file = Path.Combine(sshd.Folder, $"{node}.key");
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using (var stream = new StreamWriter(file, NewFileOptions(OwnerOnly)))
        {
            stream.Write(key.ExportECPrivateKeyPem());
        }

        var point = key.ExportParameters(includePrivateParameters: false).Q;
        byte[] publicKey =
        [
            .. EncodeSshField("ecdsa-sha2-nistp256"u8),
            .. EncodeSshField("nistp256"u8),
            .. EncodeSshField([4, .. point.X!, .. point.Y!]),
        ];
        var script = Path.Combine(sshd.Folder, "node")
            .Replace("'", "'\\''", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal);
        File.AppendAllText(
            Path.Combine(sshd.Folder, "authorized"),
            $"restrict,pty,command=\"'{script}' {(sshd.TerminalOnlyReason is null ? $"enter {node}" : "shell")}\" "
                + $"ecdsa-sha2-nistp256 {Convert.ToBase64String(publicKey)}\n"
        );
        return new(sshd.Port, Environment.UserName, file, sshd.Fingerprint, sshd.TerminalOnlyReason);
    }

    private static byte[] EncodeSshField(ReadOnlySpan<byte> bytes) => [0, 0, 0, (byte)bytes.Length, .. bytes];

    private void StopSshd()
    {
        if (Interlocked.Exchange(ref _sshd, null) is { } sshd)
        {
            StopSshd(sshd.Server);
        }
    }

    private static void StopSshd(Process server)
    {
        try
        {
            server.Kill(entireProcessTree: true);
        }
        catch (InvalidOperationException)
        {
            // The process has already exited.
        }

        server.Dispose();
    }

    private static FileStreamOptions NewFileOptions(UnixFileMode mode)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = mode;
        }

        return options;
    }

    private static async Task<string> RunCheckedAsync(
        string program,
        string[] arguments,
        CancellationToken cancellationToken
    ) =>
        await RunProcessAsync(program, arguments, cancellationToken) is (0, var output, _)
            ? output
            : throw new IOException($"{program} failed.");

    private static async Task<(int Code, string Output, string Errors)> RunProcessAsync(
        string program,
        string[] arguments,
        CancellationToken cancellationToken
    )
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        ) ?? throw new IOException($"{program} did not start.");
        using var timeout = new TimeoutSource(ProcessTimeout, TimeProvider.System, cancellationToken);
        process.StandardInput.Close();
        try
        {
            var errors = process.StandardError.ReadToEndAsync(timeout.Token);
            var output = await process.StandardOutput.ReadToEndAsync(timeout.Token);
            await process.WaitForExitAsync(timeout.Token);
            return (process.ExitCode, output, await errors);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }
    }

    private static string LastErrorLine(string errors) =>
        errors.Trim().Split('\n')[^1].Trim().TrimEnd('.') is { Length: > 0 } line ? $"{line}." : "no error output.";

    /// <summary>Matches host names, which are also safe as file names and shell arguments.</summary>
    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9\-]{0,62}\z")]
    private static partial Regex HostNamePattern();

    [LoggerMessage(Level = LogLevel.Warning, Message = "SSH access to simulated nodes is unavailable: {Reason}")]
    private partial void LogFailed(string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Simulated nodes only support terminals, which open a shell on this machine: {Reason}"
    )]
    private partial void LogTerminalsOnly(string reason);

    private sealed record RunningSshd(
        Process Server,
        string Folder,
        int Port,
        string Fingerprint,
        string? TerminalOnlyReason
    );
}
