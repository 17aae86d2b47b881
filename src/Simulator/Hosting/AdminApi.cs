using System.Text.Json;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Hosting;

/// <summary>The simulator's admin API, on its own port: faults, time, state and request counts.</summary>
internal sealed class AdminApi(
    VirtualCluster cluster,
    ScaledTimeProvider time,
    RequestCounts counts,
    Func<CancellationToken, Task> reconcile
)
{
    private const int MaxBodyBytes = 64 * 1024;
    private const double MaxAdvanceSeconds = 366 * 86400.0;

    public async Task ServeAsync(HttpContext http)
    {
        try
        {
            await RouteAsync(http);
        }
        catch (ArgumentException e)
        {
            await SendErrorAsync(http, 400, e.Message.Split(" (Parameter", 2)[0]);
        }
        catch (JsonException)
        {
            await SendErrorAsync(http, 400, "the body must be a JSON object");
        }
    }

    private Task RouteAsync(HttpContext http)
    {
        var path = http.Request.Path.Value ?? "";
        return (http.Request.Method, path) switch
        {
            ("GET", "/faults") => SendAsync(http, WriteFaults),
            ("POST", "/faults") => AddFaultAsync(http),
            ("DELETE", _) when path.StartsWith("/faults/", StringComparison.Ordinal) => RemoveFaultAsync(
                http,
                path[8..]
            ),
            ("POST", "/mend") => RepairNodeAsync(http),
            ("POST", "/time") => AdvanceAsync(http),
            ("GET", "/state") => GetStateAsync(http),
            ("GET", "/requests") => SendAsync(http, WriteCounts),
            ("DELETE", "/requests") => ResetAsync(http),
            _ => SendErrorAsync(
                http,
                404,
                "unknown route; valid routes: GET|POST /faults, DELETE /faults/{id}, POST /mend, POST /time, "
                    + "GET /state, GET|DELETE /requests"
            ),
        };
    }

    private async Task AddFaultAsync(HttpContext http)
    {
        using var body = await ReadBodyAsync(http);
        var root = body.RootElement;
        var parameters =
            root.TryGetProperty("params", out var paramsElement) && paramsElement.ValueKind == JsonValueKind.Object
                ? paramsElement
                    .EnumerateObject()
                    .ToDictionary(
                        p => p.Name,
                        p => p.Value.ValueKind == JsonValueKind.String ? p.Value.ToString() : p.Value.GetRawText(),
                        StringComparer.Ordinal
                    )
                : [];
        var id = cluster.Faults.Add(GetString(root, "kind") ?? "", GetString(root, "target") ?? "", parameters);
        await reconcile(http.RequestAborted);
        await SendAsync(http, json => json.WriteString("id"u8, id));
    }

    private async Task RemoveFaultAsync(HttpContext http, string id)
    {
        var removed = cluster.Faults.Remove(id);
        await reconcile(http.RequestAborted);
        await (
            removed
                ? SendAsync(http, json => json.WriteString("id"u8, id))
                : SendErrorAsync(http, 404, $"no active fault with ID '{id}'")
        );
    }

    private async Task RepairNodeAsync(HttpContext http)
    {
        using var body = await ReadBodyAsync(http);
        var node = GetString(body.RootElement, "node") ?? "";
        cluster.Faults.RepairNode(node);
        await SendAsync(http, json => json.WriteString("node"u8, node));
    }

    private async Task AdvanceAsync(HttpContext http)
    {
        using var body = await ReadBodyAsync(http);
        if (
            !body.RootElement.TryGetProperty("advance", out var advance)
            || advance.ValueKind != JsonValueKind.Number
            || advance.GetDouble() is not (>= 0 and <= MaxAdvanceSeconds)
        )
        {
            throw new ArgumentException($"advance must be a number of seconds from 0 to {MaxAdvanceSeconds}");
        }

        time.Advance(TimeSpan.FromSeconds(advance.GetDouble()));
        var now = cluster.Read(c => c.Now);
        await reconcile(http.RequestAborted);
        await SendAsync(http, json => json.WriteString("now"u8, now));
    }

    private async Task GetStateAsync(HttpContext http)
    {
        var state = cluster.Serializer.GetCanonicalState();
        await SendAsync(http, json =>
        {
            json.WriteString("hash"u8, state.Hash);
            json.WritePropertyName("state"u8);
            json.WriteRawValue(state.Json, skipInputValidation: true);
        });
    }

    private async Task ResetAsync(HttpContext http)
    {
        counts.Reset();
        await SendAsync(http, WriteCounts);
    }

    private void WriteFaults(Utf8JsonWriter json)
    {
        json.WriteStartArray("faults"u8);
        foreach (var fault in cluster.Faults.List())
        {
            json.WriteStartObject();
            json.WriteString("id"u8, fault.Id);
            json.WriteString("kind"u8, fault.Kind);
            json.WriteString("target"u8, fault.Target);
            json.WriteString("since"u8, fault.Since);
            json.WriteStartObject("params"u8);
            foreach (var (name, value) in fault.Parameters)
            {
                json.WriteString(name, value);
            }

            json.WriteEndObject();
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private void WriteCounts(Utf8JsonWriter json)
    {
        json.WriteNumber("total"u8, counts.Total);
        json.WriteStartObject("byPath"u8);
        foreach (var (path, count) in counts.ByPath)
        {
            json.WriteNumber(path, count);
        }

        json.WriteEndObject();
    }

    private static string? GetString(JsonElement root, string name)
    {
        if (!root.TryGetProperty(name, out var value))
        {
            return null;
        }

        return value.ValueKind is JsonValueKind.String or JsonValueKind.Number
            ? value.ToString()
            : throw new ArgumentException($"{name} must be a string");
    }

    private static async Task<JsonDocument> ReadBodyAsync(HttpContext http)
    {
        if (http.Request.ContentLength > MaxBodyBytes)
        {
            throw new ArgumentException($"the body must not exceed {MaxBodyBytes} bytes");
        }

        var document = await JsonDocument.ParseAsync(http.Request.Body, default, http.RequestAborted);
        return document.RootElement.ValueKind == JsonValueKind.Object ? document : throw new JsonException();
    }

    private static Task SendErrorAsync(HttpContext http, int status, string error)
    {
        http.Response.StatusCode = status;
        return SendAsync(http, json => json.WriteString("error"u8, error));
    }

    private static async Task SendAsync(HttpContext http, Action<Utf8JsonWriter> write)
    {
        http.Response.ContentType = "application/json";
        await using var json = new Utf8JsonWriter(http.Response.BodyWriter);
        json.WriteStartObject();
        write(json);
        json.WriteEndObject();
        await json.FlushAsync(http.RequestAborted);
    }
}
