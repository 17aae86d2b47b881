using Jarvis.Simulator.Faults;
using Jarvis.Simulator.Hosting;
using Jarvis.Simulator.Replay;
using Microsoft.AspNetCore.Http.Features;

namespace Jarvis.Simulator.Api;

/// <summary>
/// Processes a request in this order: transport rules, authentication, routing, privileges, proxying, parameters,
/// handler.
/// </summary>
internal sealed class RequestPipeline(
    ApiContext context,
    RouteTree routeTree,
    RequestCounts counts,
    TransportFaults faults,
    ConsoleSocket sockets,
    SimulatorOptions options,
    ReportReplay? replay
)
{
    private const int MaxHeaders = 64;
    private const int MaxRequestsPerConnection = 100;
    private static readonly TimeSpan MinBlock = TimeSpan.FromMilliseconds(1);

    public async Task ServeAsync(HttpContext http, NodeConnection connection)
    {
        var started = options.TransportClock.GetTimestamp();
        var aborted = http.RequestAborted;
        connection.Requests++;
        var localNode = connection.Node();
        var target = RequestTarget.Parse(http.Features.Get<IHttpRequestFeature>()!.RawTarget);
        if (target is null)
        {
            counts.Add(http.Request.Method + " (page)");
            await RenderPage(http).SendAsync(http, Now, false);
            return;
        }

        var path = new Dictionary<string, string>(StringComparer.Ordinal);
        var endpoint = routeTree.Find(http.Request.Method, target.Path, path);
        counts.Add($"{http.Request.Method} {endpoint?.Path ?? target.ToString()}");
        var effects = await faults.ApplyAsync(localNode, target.ToString(), aborted);
        if (effects.Reset)
        {
            http.Abort();
            return;
        }

        var (response, delay) = effects.Error is { } error
            ? (PveResponse.From(error, false), TimeSpan.Zero)
            : await CreateResponseAsync(http, target, endpoint, path, localNode);
        if (response is null)
        {
            return;
        }

        var wait =
            response.Status == 401 ? options.UnauthorizedDelay - options.TransportClock.GetElapsedTime(started) : delay;
        if (wait > TimeSpan.Zero)
        {
            await Task.Delay(wait, options.TransportClock, aborted);
        }

        response = effects.Garble(response);
        await response.SendAsync(
            http,
            Now,
            connection.Requests >= MaxRequestsPerConnection,
            effects.GetTruncatedLength(response)
        );
        if (effects.Truncate)
        {
            await http.Response.Body.FlushAsync(aborted);
            http.Abort();
        }
    }

    private DateTimeOffset Now => context.Cluster.Clock.GetUtcNow();

    private string PageVersion => Uri.EscapeDataString(replay?.Version ?? context.Cluster.Version);

    // As on the real login page, only the manager's script has the Proxmox VE version.
    private PveResponse RenderPage(HttpContext http) =>
        (http.Request.Method, http.Request.Path.Value) switch
        {
            ("GET", SimulatedApiSchema.Path) when !context.Cluster.Read(c => c.Faults.OfKind("schema-missing").Any()) =>
                new(200, "OK", SimulatedApiSchema.CreateScript(context.Cluster.Release), "application/javascript"),
            ("GET", "/") => PveResponse.Html(
                $"""
                <!doctype html><title>Proxmox VE (simulated)</title>
                <script type="text/javascript" src="/pve2/ext6/ext-all.js?ver=7.0.0"></script>
                <script type="text/javascript" src="/pve2/js/pvemanagerlib.js?ver={PageVersion}"></script>
                <p>The API is below /api2/json.
                """
            ),
            _ => PveResponse.Text(404, $"no such file '{http.Request.Path}'"),
        };

    private async Task<(PveResponse? Answer, TimeSpan Pause)> CreateResponseAsync(
        HttpContext http,
        RequestTarget target,
        PveEndpoint? endpoint,
        Dictionary<string, string> path,
        string localNode
    )
    {
        var extjs = target.Format == "extjs";
        ApiCall? call = null;
        try
        {
            if (CheckTransportRules(http.Request, target) is { } rejection)
            {
                return (rejection, TimeSpan.Zero);
            }

            var caller =
                endpoint?.Privileges == RequestValidator.World
                    ? null
                    : context.Authenticator.Authenticate(http.Request, endpoint?.IsUpload != true);
            if (replay is not null && endpoint?.Path != "/access/ticket")
            {
                return (replay.Respond(http.Request.Method, target), TimeSpan.Zero);
            }

            if (endpoint is null)
            {
                return (
                    GetDirectoryListing(http.Request, target)
                        ?? throw new PveException(501, $"Method '{http.Request.Method} {target}' not implemented"),
                    TimeSpan.Zero
                );
            }

            if (caller?.Principal.IsToken == true && !endpoint.AllowsTokens)
            {
                throw new PveException(
                    403,
                    $"Permission check failed (URI '{target}' not available with API token, need proper ticket.)"
                );
            }

            call = new ApiCall
            {
                Context = context,
                Endpoint = endpoint,
                Path = path,
                LocalNode = localNode,
                Caller = caller,
            };
            if (endpoint.IsUpload)
            {
                call.Arguments = await MultipartUpload.ReadAsync(http, http.RequestAborted);
            }
            else
            {
                call.Arguments = await RequestArguments.ReadAsync(http.Request, target, http.RequestAborted);
            }

            if (path.GetValueOrDefault("node") == "localhost")
            {
                path["node"] = localNode;
            }

            var response = InvokeHandler(call, extjs);
            while (call.BlockedUntil - Now is { } remaining)
            {
                await Task.Delay(
                    remaining > MinBlock ? remaining : MinBlock,
                    context.Cluster.Clock,
                    http.RequestAborted
                );
                response = InvokeHandler(call, extjs);
            }

            if (endpoint.IsWebSocket && http.WebSockets.IsWebSocketRequest)
            {
                await sockets.ServeAsync(http, call);
                return (null, TimeSpan.Zero);
            }

            return (response, call.Delay);
        }
        catch (PveException e)
        {
            return (
                e.Status == 401 && endpoint?.Path == "/access/ticket"
                    ? PveResponse.NullData(e)
                    : PveResponse.From(e, extjs),
                e.Status == 596 ? options.ProxyTimeout : call?.Delay ?? TimeSpan.Zero
            );
        }
    }

    private PveResponse InvokeHandler(ApiCall call, bool extjs)
    {
        using var scope = context.Cluster.Enter();
        if (call.Caller is not null)
        {
            RequestValidator.CheckPrivileges(call);
        }

        if (call.Endpoint.ExecutionNode == ExecutionNode.FromPath && call.Node != call.LocalNode)
        {
            faults.RequireReachable(call.LocalNode, context.Cluster.GetLiveNode(call.Node).Name);
        }

        RequestValidator.CheckParameters(call);
        return IgnoredWrites.TryAnswer(call) ?? PveResponse.From(call, extjs);
    }

    private static PveResponse? CheckTransportRules(HttpRequest request, RequestTarget target)
    {
        if (request.Headers.Count > MaxHeaders)
        {
            return PveResponse.Text(506, "too many http header lines");
        }

        if (request.Method is not ("GET" or "POST" or "PUT" or "DELETE"))
        {
            return PveResponse.Text(501, $"method '{request.Method}' not available");
        }

        if (request.Headers.TransferEncoding.ToString().Contains("chunked", StringComparison.OrdinalIgnoreCase))
        {
            return PveResponse.Text(501, "chunked transfer encoding not supported");
        }

        if (request.ContentLength > 0 && request.Method is "GET" or "DELETE")
        {
            return PveResponse.Text(501, $"Unexpected content for method '{request.Method}'");
        }

        if (
            request.ContentLength > RequestArguments.MaxBodyBytes
            && !target.ToString().EndsWith("/upload", StringComparison.Ordinal)
        )
        {
            return PveResponse.Text(501, "for data too large");
        }

        return target.Format is "json" or "extjs"
            ? null
            : PveResponse.Text(501, "no formatter for uri " + request.Path);
    }

    private PveResponse? GetDirectoryListing(HttpRequest request, RequestTarget target)
    {
        if (!HttpMethods.IsGet(request.Method) || routeTree.GetChildNames(target.Path) is not { } names)
        {
            return null;
        }

        var key = target.Path switch
        {
            ["cluster", "ha" or "sdn"] or ["nodes", _, "apt"] => "id",
            ["cluster"] or ["nodes", _] => "name",
            _ => "subdir",
        };
        return PveResponse.Data(json =>
        {
            json.WriteStartArray();
            foreach (var name in names)
            {
                json.WriteStartObject();
                json.WriteString(key, name);
                json.WriteEndObject();
            }

            json.WriteEndArray();
        });
    }
}
