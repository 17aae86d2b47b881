using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.HomeAssistant;

/// <summary>Home Assistant's REST API, including its error messages.</summary>
internal sealed class SimulatedHomeRestApi(VirtualHome home, string token, SimulatedHomeWebSocketApi sessions)
{
    public const string Version = "2025.11.3";
    private const int MaxBodyBytes = 64 * 1024;
    private int unauthorizedCount;

    public int UnauthorizedCount => unauthorizedCount;

    public async Task ServeAsync(HttpContext http)
    {
        var path = http.Request.Path.Value!;
        if (path == "/api/websocket")
        {
            await sessions.ServeAsync(http);
            return;
        }

        if (!path.StartsWith("/api/", StringComparison.Ordinal))
        {
            await SendTextAsync(http, 404, "404: Not Found");
            return;
        }

        if (http.Request.Headers.Authorization != $"Bearer {token}")
        {
            Interlocked.Increment(ref unauthorizedCount);
            await SendTextAsync(http, 401, "401: Unauthorized");
            return;
        }

        await RouteAsync(http, path["/api/".Length..].Split('/'));
    }

    private Task RouteAsync(HttpContext http, string[] path) =>
        (http.Request.Method, path) switch
        {
            ("GET", [""]) => SendJsonAsync(http, 200, Message("API running.")),
            ("GET", ["config"]) => SendJsonAsync(http, 200, Config()),
            ("GET", ["states"]) => SendJsonAsync(http, 200, new JsonArray([.. home.All().Select(e => e.ToJson())])),
            ("GET", ["states", var id]) => home.Find(id) is { } entity
                ? SendJsonAsync(http, 200, entity.ToJson())
                : SendJsonAsync(http, 404, Message("Entity not found.")),
            ("POST", ["services", var domain, var service]) => CallServiceAsync(http, domain, service),
            (_, ["" or "config" or "states"] or ["states", _] or ["services", _, _]) => SendTextAsync(
                http,
                405,
                "405: Method Not Allowed"
            ),
            _ => SendTextAsync(http, 404, "404: Not Found"),
        };

    private async Task CallServiceAsync(HttpContext http, string domain, string service)
    {
        try
        {
            if (http.Request.ContentLength is null or > MaxBodyBytes)
            {
                await SendTextAsync(http, 413, "413: Request Entity Too Large");
                return;
            }

            var data =
                await JsonNode.ParseAsync(http.Request.Body, cancellationToken: http.RequestAborted) as JsonObject;
            var changed = home.CallService(domain, service, data ?? []);
            switch (sessions.ServiceCallErrorStatus)
            {
                case null:
                    await SendJsonAsync(http, 200, new JsonArray([.. changed.Select(e => e.ToJson())]));
                    break;
                case 0:
                    http.Abort();
                    break;
                case { } status:
                    await SendTextAsync(http, status, $"{status}: simulated error after the service call was executed");
                    break;
            }
        }
        catch (JsonException)
        {
            await SendJsonAsync(http, 400, Message("Data should be valid JSON."));
        }
        catch (ServiceValidationException)
        {
            // Releases before September 2026 give no reason here.
            await SendTextAsync(http, 500, "500 Internal Server Error");
        }
        catch (Exception e) when (e is InvalidServiceCallException or InvalidOperationException or FormatException)
        {
            await SendTextAsync(http, 400, "400: Bad Request");
        }
    }

    public static JsonObject Config() =>
        new()
        {
            ["components"] = new JsonArray(
                "api",
                "climate",
                "cover",
                "light",
                "lock",
                "person",
                "scene",
                "sensor",
                "websocket_api"
            ),
            ["location_name"] = "Home (simulated)",
            ["state"] = "RUNNING",
            ["time_zone"] = "UTC",
            ["unit_system"] = new JsonObject
            {
                ["length"] = "km",
                ["mass"] = "g",
                ["temperature"] = "°C",
                ["volume"] = "L",
            },
            ["version"] = Version,
        };

    private static JsonObject Message(string text) => new() { ["message"] = text };

    private static Task SendTextAsync(HttpContext http, int status, string text) =>
        SendAsync(http, status, "text/plain; charset=utf-8", text);

    private static Task SendJsonAsync(HttpContext http, int status, JsonNode json) =>
        SendAsync(http, status, "application/json", json.ToJsonString());

    private static async Task SendAsync(HttpContext http, int status, string contentType, string text)
    {
        http.Response.StatusCode = status;
        http.Response.ContentType = contentType;
        await http.Response.Body.WriteAsync(Encoding.UTF8.GetBytes(text), http.RequestAborted);
    }
}
