using System.Buffers.Text;
using System.Data.Common;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Setup;

/// <summary>
/// The one-time link for creating the first administrator. A new link is printed at each start until an account exists,
/// and is kept only in memory.
/// </summary>
internal sealed partial class SetupLink(
    AccountStore accounts,
    AdminPasswordFile adminPassword,
    OperatorConsole console,
    IServer server,
    IOptions<ServerOptions> serverOptions,
    IHostApplicationLifetime lifetime,
    ILogger<SetupLink> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "setup link")
{
    private const int TokenBytes = 32;
    private volatile byte[]? _token;
    private bool _isDone;

    /// <summary>The reason why the database is unavailable, or null if it is available.</summary>
    public string? DatabaseError => accounts.DatabaseError;

    /// <summary>Whether the first account still has to be created with the link.</summary>
    public async Task<bool> IsNeededAsync(CancellationToken cancellationToken)
    {
        try
        {
            return adminPassword.File is null
                && accounts.DatabaseError is null
                && !await accounts.HasAccountsAsync(cancellationToken);
        }
        catch (DbException)
        {
            return false;
        }
    }

    public bool IsValidToken(string token) =>
        _token is { } expected
        && CryptographicOperations.FixedTimeEquals(
            SHA256.HashData(expected),
            SHA256.HashData(Encoding.UTF8.GetBytes(token))
        );

    /// <summary>Invalidates the link after use.</summary>
    public void Invalidate() => _token = null;

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    protected override bool IsIdle => _isDone;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        if (adminPassword.File is null)
        {
            await lifetime.WaitUntilStartedAsync(stoppingToken);
            await base.WorkAsync(stoppingToken);
        }
    }

    protected override async Task TickAsync(CancellationToken cancellationToken) =>
        _isDone = _isDone || await TryPrintAsync(cancellationToken);

    // Returns false if the database is unavailable, so that it is unknown whether an account exists.
    private async Task<bool> TryPrintAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (accounts.DatabaseError is not null)
            {
                return false;
            }

            if (!await accounts.HasAccountsAsync(cancellationToken))
            {
                Print();
            }

            return true;
        }
        catch (DbException)
        {
            return false;
        }
    }

    private void Print()
    {
        var token = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(TokenBytes));
        _token = Encoding.ASCII.GetBytes(token);
        var baseUrls = GetBaseUrls(
            server.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault() ?? "http://localhost",
            serverOptions.Value.AllowedHosts,
            Environment.MachineName,
            LocalMachineNames.GetPrimaryAddress()
        );
        var links = string.Join("\n    ", baseUrls.Select(url => url + DashboardLinks.Setup(token)));
        LogPrinted();
        console.WriteLine(
            $"""

            Jarvis has no account yet. Open this link to create the administrator account and finish setup.
            The link works once, and a new one is printed at each start:

                {links}

            """
        );
    }

    /// <summary>
    /// Returns the server's URL with its host name and, because that name may not resolve, with its IP address.
    /// </summary>
    internal static IReadOnlyList<string> GetBaseUrls(
        string listenAddress,
        IEnumerable<string> allowedHosts,
        string machineName,
        IPAddress? machineAddress
    )
    {
        // A container's own host name and address do not exist on the user's network.
        if (allowedHosts.FirstOrDefault(host => Uri.CheckHostName(host) != UriHostNameType.Unknown) is { } allowedHost)
        {
            return [ToBrowserUrl(listenAddress, allowedHost)];
        }

        List<string> hosts = [machineName];
        var listensOnIPv6 = BindingAddress.Parse(listenAddress).Host == "[::]";
        if (machineAddress is not null && (listensOnIPv6 || machineAddress.AddressFamily == AddressFamily.InterNetwork))
        {
            hosts.Add(machineAddress.ToString());
        }

        return [.. hosts.Select(host => ToBrowserUrl(listenAddress, host)).Distinct()];
    }

    /// <summary>
    /// Converts a listen address to a URL that a browser can open. Behind a reverse proxy, only the path and fragment
    /// of the link apply.
    /// </summary>
    internal static string ToBrowserUrl(string listenAddress, string hostName)
    {
        var address = BindingAddress.Parse(listenAddress);
        var host = address.Host is "0.0.0.0" or "[::]" or "*" or "+" ? hostName.ToLowerInvariant() : address.Host;
        return new UriBuilder(address.Scheme, host, address.Port).Uri.GetLeftPart(UriPartial.Authority);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "No account exists yet. Use the setup link on the console to create one"
    )]
    private partial void LogPrinted();
}
