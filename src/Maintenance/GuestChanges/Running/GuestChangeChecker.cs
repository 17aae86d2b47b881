using System.IO.Enumeration;
using System.Net;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Updates;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Decides whether a change works. Only its checks can verify it; the comparison can only fail it.</summary>
internal sealed class GuestChangeChecker(
    GuestScriptRunner scripts,
    GuestPortProber prober,
    GuestUpdateVerifier verifier,
    GuestComparer comparer,
    GuestSystemReader system
)
{
    private const int MaxOutputLength = 200;

    /// <summary>Returns the condition as a clause.</summary>
    public static string Describe(GuestCheck check) =>
        check.Kind switch
        {
            GuestCheckKind.Unit => $"{check.Value} is active",
            GuestCheckKind.Container => $"the container {check.Value} is running and not unhealthy",
            GuestCheckKind.Port => $"port {check.Value} is open",
            GuestCheckKind.Url => $"{check.Value} answers",
            _ => $"“{PlainText.Shown(check.Value, 60)}” succeeds",
        };

    /// <summary>Returns what works before the change, or null if that is not compared.</summary>
    public async Task<GuestBaseline?> RecordAsync(
        GuestHandle handle,
        GuestChangeRequest request,
        CancellationToken cancellationToken
    ) =>
        request.Compare
            ? await comparer.RecordAsync(
                handle,
                await comparer.SampleAsync(handle, cancellationToken),
                cancellationToken
            )
            : null;

    /// <summary>
    /// Identifies the running containers that a change to a Compose file checks, because only a new container has its
    /// settings. Returns null for another change, or if one of them does not run.
    /// </summary>
    public async Task<string?> IdentifyContainersAsync(
        GuestHandle handle,
        GuestChangeRequest request,
        CancellationToken cancellationToken
    )
    {
        var checks = request.Checks.Where(check => check.Kind is GuestCheckKind.Container).ToList();
        if (checks.Count == 0 || !request.Files.Any(file => IsComposeFile(file.Path)))
        {
            return null;
        }

        var identity = "";
        foreach (var check in checks)
        {
            var (status, createdAt) = await RunAsync(handle, check, text => text, cancellationToken);
            if (status is not ServiceCheckStatus.Passing)
            {
                return null;
            }

            identity += $"{createdAt}\n";
        }

        return identity;
    }

    /// <summary>The status is unknown if there are no checks, or if one could not run.</summary>
    public async Task<GuestVerification> VerifyAsync(
        GuestHandle handle,
        GuestChangeRequest request,
        GuestBaseline? baseline,
        Func<string, string> redact,
        CancellationToken cancellationToken
    )
    {
        var checking =
            request.Checks.Count == 0
                ? Task.FromResult(new GuestVerification(ServiceCheckStatus.Unknown, "The change has no check."))
                : verifier.RepeatAsync(RunRoundAsync, DescribeProblems, request.CheckTimeout, cancellationToken);
        var comparing = baseline is null
            ? Task.FromResult(new ComparisonResult(null, ""))
            : comparer.CompareAsync(handle, baseline, rebooted: false, request.CheckTimeout, cancellationToken);
        await Task.WhenAll(checking, comparing);
        var (checks, comparison) = (await checking, await comparing);
        return comparison.Status switch
        {
            ServiceCheckStatus.Failing => new(
                ServiceCheckStatus.Failing,
                UpdateText.JoinSentences(
                    checks.Status is ServiceCheckStatus.Failing ? checks.Detail : null,
                    comparison.Detail
                )
            ),
            _ when comparison.Status is ServiceCheckStatus.Unknown || comparison.Gap is not null => checks with
            {
                Detail = UpdateText.JoinSentences(checks.Detail, comparison.Detail),
            },
            _ => checks,
        };

        async Task<List<ServiceCheckRun>> RunRoundAsync(CancellationToken token)
        {
            List<ServiceCheckRun> results = [];
            foreach (var check in request.Checks)
            {
                var (status, detail) = await RunAsync(handle, check, redact, token);
                var message =
                    status is ServiceCheckStatus.Unknown
                        ? $"Cannot check whether {Describe(check)}. {detail}"
                        : $"Check failed: {DescribeFailure(check, detail.TrimEnd('.'))}.";
                results.Add(new(check.Value, Describe(check), status, message));
            }

            return results;
        }
    }

    /// <summary>
    /// Returns the address at which users can open the app of the first URL check, or null. The guest's address replaces a
    /// loopback one, if the app answers there too.
    /// </summary>
    public async Task<string?> FindUrlAsync(
        GuestHandle handle,
        GuestChangeRequest request,
        CancellationToken cancellationToken
    )
    {
        var check = request.Checks.FirstOrDefault(check => check.Kind is GuestCheckKind.Url);
        var url = check is null ? null : new Uri(check.Value);
        if (url is not { IsLoopback: true })
        {
            return url?.AbsoluteUri;
        }

        try
        {
            // A guest reports its own address, so it can name any host.
            var address = await system.RequireAddressAsync(handle);
            var outside = new UriBuilder(url) { Host = address }.Uri;
            var isAllowed = AddressGuard.IsAllowed(IPAddress.Parse(address)) && ExternalAddress.IsPrivateHost(address);
            return isAllowed && (await ProbeAsync(handle, outside, cancellationToken)).Passes
                ? outside.AbsoluteUri
                : null;
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e) || e is GuestGoneException)
        {
            return null;
        }
    }

    private static bool IsComposeFile(string path) =>
        FileSystemName.MatchesSimpleExpression("*compose*.y*ml", Path.GetFileName(path));

    private static string DescribeFailure(GuestCheck check, string detail) =>
        check.Kind switch
        {
            GuestCheckKind.Unit => $"{check.Value} is not active (status: {detail})",
            GuestCheckKind.Container => $"the container {check.Value} is down or unhealthy (status: {detail})",
            GuestCheckKind.Port => $"port {check.Value} is not open ({detail})",
            GuestCheckKind.Url => $"{check.Value} does not work ({detail})",
            _ => $"“{PlainText.Shown(check.Value, 60)}” did not succeed ({detail})",
        };

    private static string DescribeProblems(IEnumerable<ServiceCheckRun> results) =>
        string.Join(
            ' ',
            results.Where(result => result.Status is not ServiceCheckStatus.Passing).Select(result => result.Message)
        );

    private async Task<(ServiceCheckStatus Status, string Detail)> RunAsync(
        GuestHandle handle,
        GuestCheck check,
        Func<string, string> redact,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var (passes, detail) = check.Kind switch
            {
                GuestCheckKind.Port => await ProbeAsync(
                    handle,
                    new($"tcp://127.0.0.1:{check.Value}"),
                    cancellationToken
                ),
                GuestCheckKind.Url => await ProbeAsync(handle, new(check.Value), cancellationToken),
                _ => await QueryAsync(handle, check, redact, cancellationToken),
            };
            return (passes ? ServiceCheckStatus.Passing : ServiceCheckStatus.Failing, detail);
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            return (ServiceCheckStatus.Unknown, e.Message);
        }
    }

    private async Task<(bool Passes, string Detail)> ProbeAsync(
        GuestHandle handle,
        Uri address,
        CancellationToken cancellationToken
    ) =>
        await prober.ProbeAsync(handle, address, cancellationToken) switch
        {
            // An app that asks for a sign-in, or does not support HEAD, has answered too.
            { HttpStatus: { } status } => (status is < 400 or 401 or 405 or 501, $"HTTP status {status}"),
            { State: PortState.Open } => (address.Scheme is "tcp", "no HTTP response"),
            { State: PortState.Closed } => (false, "no connection"),
            _ => (false, "timeout"),
        };

    private async Task<(bool Passes, string Detail)> QueryAsync(
        GuestHandle handle,
        GuestCheck check,
        Func<string, string> redact,
        CancellationToken cancellationToken
    )
    {
        var answer = await scripts.QueryAsync(handle, GuestChangeShell.CreateCheck(check), cancellationToken);
        if (answer.Split('\n', 2) is not [var header, var rest] || header.Split(' ') is not ["result", var code])
        {
            throw GuestScriptRunner.CreateError(handle, "Its answer is incomplete.");
        }

        var output = GuestOutput.GetEnd(GuestOutput.Clean(rest, isComplete: true, redact), MaxOutputLength);
        return (code is "0", output.Length > 0 ? output : $"exit code {PlainText.Shown(code, 3)}");
    }
}
