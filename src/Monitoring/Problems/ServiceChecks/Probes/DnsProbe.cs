using System.Net;
using System.Net.Sockets;
using DnsClient;
using DnsClient.Protocol;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Sends one query to the check's DNS server, and to no other.</summary>
internal static class DnsProbe
{
    private const int DefaultPort = 53;

    public static IReadOnlyList<string> RecordTypes { get; } = ["A", "AAAA", "CNAME", "MX", "NS", "TXT"];

    public static async Task<ProbeResult> RunAsync(ServiceCheckSettings settings, CancellationToken cancellationToken)
    {
        var server = (await AddressGuard.ResolveAsync(settings.Target, cancellationToken))[0];
        var client = new LookupClient(
            new LookupClientOptions(new IPEndPoint(server, settings.Port ?? DefaultPort))
            {
                AutoResolveNameServers = false,
                UseCache = false,
                Retries = 0,
                ContinueOnDnsError = false,
                ContinueOnEmptyResponse = false,
                // The caller's timeout ends the query first.
                Timeout = TimeSpan.FromSeconds(settings.TimeoutSeconds + 5),
            }
        );
        var type = Enum.Parse<QueryType>(settings.DnsRecordType ?? "A");
        try
        {
            var response = await client
                .QueryAsync(settings.DnsName, type, QueryClass.IN, cancellationToken)
                .WaitAsync(cancellationToken);
            return Evaluate(response, type, settings.ExpectedText);
        }
        catch (Exception e) when (e is DnsResponseException or DnsResponseParseException or SocketException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return ProbeResult.Fail("The DNS server sent no valid response.");
        }
    }

    private static ProbeResult Evaluate(IDnsQueryResponse response, QueryType type, string? expected)
    {
        var records = response.Answers.Where(record => (int)record.RecordType == (int)type).ToList();
        return response.Header.ResponseCode switch
        {
            DnsHeaderResponseCode.NotExistentDomain => ProbeResult.Fail("The name does not exist (NXDOMAIN)."),
            not DnsHeaderResponseCode.NoError and var code => ProbeResult.Fail($"The DNS server answered {code}."),
            _ when records.Count == 0 => ProbeResult.Fail($"The answer has no {type} record."),
            _ when expected is not null && !records.Exists(record => HasValue(record, expected)) => ProbeResult.Fail(
                $"No {type} record has the expected value."
            ),
            _ => ProbeResult.Pass($"The answer has {Plural.Format(records.Count, $"{type} record")}."),
        };
    }

    private static bool HasValue(DnsResourceRecord record, string expected) =>
        record switch
        {
            AddressRecord a => IPAddress.TryParse(expected, out var address) && address.Equals(a.Address),
            CNameRecord alias => IsSameName(alias.CanonicalName, expected),
            MxRecord mail => IsSameName(mail.Exchange, expected),
            NsRecord server => IsSameName(server.NSDName, expected),
            TxtRecord text => string.Concat(text.Text) == expected,
            _ => false,
        };

    private static bool IsSameName(DnsString name, string expected) =>
        name.Value.TrimEnd('.').Equals(expected.TrimEnd('.'), StringComparison.OrdinalIgnoreCase);
}
