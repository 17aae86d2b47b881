using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>
/// A read-only client for Network UPS Tools. It never logs in, because NUT's primary monitor waits for logged-in
/// clients before it shuts down. Each request uses a new connection.
/// </summary>
internal sealed class NutClient
{
    private const int MaxListedNames = 64;
    private const int MaxCachedHosts = 64;
    private static readonly TimeSpan RepeatedLookupTimeout = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, IPAddress[]> _lastAddresses = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Covers a whole request.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(4);

    /// <summary>See <see cref="OutboundTransport.TimeoutClock"/>.</summary>
    public TimeProvider TimeoutClock { get; init; } = TimeProvider.System;

    public Func<string, CancellationToken, Task<IPAddress[]>> LookUpHost { get; init; } = Dns.GetHostAddressesAsync;

    /// <summary>Returns the names of the server's UPSes.</summary>
    /// <exception cref="NutException">The server could not be read.</exception>
    public async Task<IReadOnlyList<string>> ListUpsNamesAsync(NutAddress address, CancellationToken cancellationToken)
    {
        var rows = await ListAsync(address, ["UPS"], cancellationToken);
        return
        [
            .. rows.SelectMany(row => row.Take(1))
                .Where(NutAddress.IsValidUpsName)
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .Take(MaxListedNames),
        ];
    }

    /// <summary>Returns all variables of a UPS. The values are untrusted text.</summary>
    /// <exception cref="NutException">The UPS could not be read.</exception>
    public async Task<IReadOnlyDictionary<string, string>> ReadVariablesAsync(
        NutAddress address,
        string upsName,
        CancellationToken cancellationToken
    )
    {
        if (!NutAddress.IsValidUpsName(upsName))
        {
            throw new NutException("A UPS name consists of letters, digits, dots, hyphens and underscores.");
        }

        Dictionary<string, string> variables = new(StringComparer.Ordinal);
        foreach (var row in await ListAsync(address, ["VAR", upsName], cancellationToken))
        {
            if (row is [var name, var value] && !variables.TryAdd(name, value) && variables[name] != value)
            {
                throw new NutException($"The NUT server at {address} sent contradictory values. Check its log.");
            }
        }

        return variables;
    }

    private async Task<List<List<string>>> ListAsync(
        NutAddress address,
        string[] query,
        CancellationToken cancellationToken
    )
    {
        using var work = ExternalWork.Begin();
        using var timeout = new TimeoutSource(Timeout, TimeoutClock, cancellationToken);
        try
        {
            var addresses = await ResolveAsync(address.Host, timeout.Token);
            using var socket = await TcpProbe.ConnectAsync(addresses, address.Port, timeout.Token);
            await using var stream = new NetworkStream(socket);
            var session = new NutSession(stream, address);
            var rows = await session.ListAsync(query, timeout.Token);
            await session.LogOutAsync(timeout.Token);
            return rows;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new NutException($"The NUT server at {address} did not respond. Check its host and the network.");
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.ConnectionRefused)
        {
            throw new NutException(
                $"{address} refused the connection. Check that nut-server is running, "
                    + "and that upsd.conf has a LISTEN line for this address."
            );
        }
        catch (SocketException)
        {
            throw new NutException($"Cannot reach the NUT server at {address}. Check its host and the network.");
        }
        catch (IOException)
        {
            throw new NutException($"The NUT server at {address} closed the connection. Check its log.");
        }
    }

    private async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        var addresses = IPAddress.TryParse(host, out var literal)
            ? [literal]
            : await LookUpWithFallbackAsync(host, cancellationToken);
        var allowed = Array.FindAll(addresses, AddressGuard.IsAllowed);
        return allowed.Length > 0
            ? allowed
            : throw new NutException(
                "A NUT server cannot have a link-local, cloud metadata, multicast, broadcast or unspecified address."
            );
    }

    /// <summary>The DNS server is often a guest, which is shut down during a power cut.</summary>
    private async Task<IPAddress[]> LookUpWithFallbackAsync(string host, CancellationToken cancellationToken)
    {
        var last = _lastAddresses.GetValueOrDefault(host);
        try
        {
            var addresses = await LookUpHost(host, cancellationToken)
                .WaitAsync(last is null ? Timeout : RepeatedLookupTimeout, TimeoutClock, cancellationToken);
            if (last is null && _lastAddresses.Count >= MaxCachedHosts)
            {
                _lastAddresses.Clear();
            }

            return _lastAddresses[host] = addresses;
        }
        catch (Exception e) when (e is SocketException or TimeoutException or ArgumentException)
        {
            return last ?? throw new NutException($"Cannot resolve {host}. Check the name, or use an IP address.");
        }
    }
}
