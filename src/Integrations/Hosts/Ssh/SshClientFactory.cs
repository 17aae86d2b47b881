using System.Data.Common;
using System.Net.Sockets;
using Jarvis.Platform.Core;
using Renci.SshNet;
using Renci.SshNet.Common;
using SshNet.Agent;
using ConnectionInfo = Renci.SshNet.ConnectionInfo;

namespace Jarvis.Integrations.Hosts;

/// <summary>Connects to hosts whose host key has been accepted.</summary>
internal sealed class SshClientFactory(HostKeyStore keys)
{
    private static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(15);

    /// <summary>
    /// The largest packet that SSH.NET supports. Each read request has the same overhead, whatever its size.
    /// </summary>
    private const int MaxPacketBytes = 64 * 1024;
    private const string PublicKeyExtension = ".pub";

    /// <summary>The limit for connecting and signing in. SSH.NET measures its timeouts in real time.</summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The limit for one SFTP request.</summary>
    public TimeSpan SftpTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <exception cref="SshFailedException">
    /// The connection failed. The message gives the cause and the next step.
    /// </exception>
    public async Task<BaseClient> ConnectAsync(SshHost host, SshPurpose purpose)
    {
        var pinned = await FindPinnedKeyAsync(host);
        using var work = ExternalWork.Begin();
        return await RunOnDedicatedThread(() => Connect(host, purpose, pinned));
    }

    /// <summary>
    /// Whether the exception means that the connection is lost. SSH.NET passes socket exceptions through.
    /// </summary>
    public static bool IsConnectionError(Exception e) =>
        e is SshException or SocketException or IOException or InvalidOperationException;

    /// <summary>
    /// SSH.NET blocks the calling thread. Each call gets its own thread, so that an unreachable node does not delay
    /// other work. The caller continues on the thread pool.
    /// </summary>
    public static Task<T> RunOnDedicatedThread<T>(Func<T> work) =>
        Task.Factory.StartNew(
            work,
            CancellationToken.None,
            TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
            TaskScheduler.Default
        );

    /// <summary>
    /// Returns the public key that is used to sign in to the host, as an <c>authorized_keys</c> line.
    /// </summary>
    /// <exception cref="SshFailedException">The key cannot be used.</exception>
    public static string GetPublicKey(SshHost host)
    {
        var key = LoadKey(host);
        using var file = key as IDisposable;
        return FormatPublicKey(key);
    }

    public static string FormatPublicKey(IPrivateKeySource key)
    {
        var algorithm = key.HostKeyAlgorithms.First();
        return $"{(algorithm.Name.StartsWith("rsa-", StringComparison.Ordinal) ? "ssh-rsa" : algorithm.Name)} {Convert.ToBase64String(algorithm.Data)} jarvis";
    }

    private async Task<PinnedKey?> FindPinnedKeyAsync(SshHost host)
    {
        try
        {
            return await keys.FindAsync(host, CancellationToken.None);
        }
        catch (DbException e)
        {
            throw new SshFailedException(
                SshErrorKind.Unreachable,
                $"Cannot connect to {host.Node} because the accepted host keys cannot be read: {e.Message}"
            );
        }
    }

    private BaseClient Connect(SshHost host, SshPurpose purpose, PinnedKey? pinned)
    {
        var key = LoadKey(host);
        using var file = key as IDisposable;
        var account = host.Demo?.Account ?? host.User;
        using var method = new PrivateKeyAuthenticationMethod(account, key);
        var info = new ConnectionInfo(host.Address, host.Port, account, method)
        {
            Timeout = ConnectTimeout,
            MaxSessions = 10,
        };
        OrderAlgorithms(info, pinned?.Key.Kind);
        BaseClient client = purpose is SshPurpose.Files or SshPurpose.Transfers
            ? new SftpClient(info) { OperationTimeout = SftpTimeout, BufferSize = MaxPacketBytes }
            : new SshClient(info);
        client.KeepAliveInterval = KeepAlive;
        HostKey? presented = null;
        client.HostKeyReceived += (_, e) =>
        {
            presented = new(
                e.HostKeyName.StartsWith("rsa-", StringComparison.Ordinal) ? "ssh-rsa" : e.HostKeyName,
                $"SHA256:{e.FingerPrintSHA256}"
            );
            e.CanTrust = keys.IsTrusted(host, pinned, presented);
        };
        try
        {
            client.Connect();
            return client;
        }
        catch (Exception e) when (IsConnectionError(e))
        {
            client.Dispose();
            throw CreateConnectError(host, pinned, presented, e);
        }
    }

    /// <summary>
    /// Prefers the accepted key's algorithm and disables certificates, because a host has several keys and presents the
    /// one that the client prefers.
    /// </summary>
    private static void OrderAlgorithms(ConnectionInfo info, string? kind)
    {
        // The client's first supported cipher wins. Prefer AES-GCM, which is hardware-accelerated and many times
        // faster.
        foreach (
            var name in info.Encryptions.Keys.Where(name => !name.Contains("-gcm@", StringComparison.Ordinal)).ToList()
        )
        {
            var cipher = info.Encryptions[name];
            info.Encryptions.Remove(name);
            info.Encryptions.Add(name, cipher);
        }

        var algorithms = info.HostKeyAlgorithms;
        foreach (var name in algorithms.Keys.ToList())
        {
            var matches = name == kind || kind == "ssh-rsa" && name.StartsWith("rsa-", StringComparison.Ordinal);
            if (matches)
            {
                continue;
            }

            var algorithm = algorithms[name];
            algorithms.Remove(name);
            if (name != "ssh-rsa" && !name.Contains("-cert-", StringComparison.Ordinal))
            {
                algorithms.Add(name, algorithm);
            }
        }
    }

    private static SshFailedException CreateConnectError(
        SshHost host,
        PinnedKey? pinned,
        HostKey? presented,
        Exception e
    ) =>
        (pinned, presented, e) switch
        {
            (null, { } key, _) => new(
                SshErrorKind.KeyUnknown,
                $"The SSH host key of {host.Node} has not been accepted yet: {key.Fingerprint} ({key.Kind}). "
                    + $"An administrator must verify and accept it in Settings → SSH."
            ),
            ({ } accepted, { } key, _) when accepted.Key.Fingerprint != key.Fingerprint => new(
                SshErrorKind.KeyChanged,
                $"The SSH host key of {host.Node} changed ({key.Fingerprint} instead of "
                    + $"{accepted.Key.Fingerprint}). Commands on this node are blocked until an administrator reviews "
                    + $"the key in Settings → SSH."
            ),
            (_, _, SshAuthenticationException) when host.GeneratedKey is not null => new(
                SshErrorKind.Refused,
                $"{host.Node} rejected the key for the user {host.User}. Run the setup command from Settings → SSH. "
                    + $"If the node's SSH server has AllowUsers or AllowGroups, add the user there."
            ),
            (_, _, SshAuthenticationException) => new(
                SshErrorKind.Refused,
                $"{host.Node} rejected the key in {host.KeyFile} for the user {host.User}. "
                    + $"Run the node's setup command from Settings → SSH."
            ),
            _ => new(
                SshErrorKind.Unreachable,
                $"{host.Address} port {host.Port} ({host.Node}) cannot be reached by SSH: {DescribeNetworkError(e)}"
            ),
        };

    private static string DescribeNetworkError(Exception e) =>
        e switch
        {
            SocketException { SocketErrorCode: SocketError.ConnectionRefused } =>
                "the connection was refused. Check the port, and that the SSH server is running.",
            SocketException
            {
                SocketErrorCode: SocketError.HostNotFound or SocketError.TryAgain or SocketError.NoData
            } => "the host name cannot be resolved. Use the node's IP address.",
            SocketException { SocketErrorCode: SocketError.HostUnreachable or SocketError.NetworkUnreachable } =>
                "there is no route to this address. Check that the node is on, or use another of its addresses.",
            SshOperationTimeoutException or SocketException { SocketErrorCode: SocketError.TimedOut } =>
                "the connection timed out. Check the address, and that the firewall allows SSH from Jarvis.",
            _ => e.Message,
        };

    private static IPrivateKeySource LoadKey(SshHost host)
    {
        if (host.GeneratedKey is { } generated)
        {
            return generated.Load();
        }

        try
        {
            return host.KeyFile.EndsWith(PublicKeyExtension, StringComparison.Ordinal)
                ? FindAgentKey(host.KeyFile)
                : SshKeyFile.LoadPrivateKey(host.KeyFile, host.PassphraseFile);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // SSH.NET passes on any exception from the libraries that parse keys.
            throw new SshFailedException(
                SshErrorKind.Refused,
                $"The private key in {host.KeyFile} cannot be used: {e.Message}"
            );
        }
    }

    /// <summary>
    /// Finds the agent key that matches a public key file, like <c>ssh -i</c>. Offering all of the agent's keys could
    /// exceed the host's limit of attempts.
    /// </summary>
    private static SshAgentPrivateKey FindAgentKey(string file)
    {
        var publicKey = SshKeyFile.ReadPublicKey(file);
        return GetAgentKeys()
            .FirstOrDefault(key => key.HostKeyAlgorithms.Any(a => a.Data.AsSpan().SequenceEqual(publicKey)))
            ?? throw new InvalidDataException(
                "the SSH agent does not have the matching private key (ssh-add -l lists its keys)."
            );
    }

    private static SshAgentPrivateKey[] GetAgentKeys()
    {
        try
        {
            return new SshAgent().RequestIdentities();
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            throw new InvalidDataException(
                $"it is a public key, and no SSH agent is available to provide the private key (SSH_AUTH_SOCK): {e.Message}"
            );
        }
    }
}
