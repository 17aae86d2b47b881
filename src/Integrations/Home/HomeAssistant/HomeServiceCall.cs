using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

/// <summary>
/// Calls a Home Assistant service over the WebSocket API. Before September 2026 the REST API answered a rejected call
/// with a bare HTTP 500, which gives no reason and looks like a failure after the device has acted.
/// </summary>
internal static class HomeServiceCall
{
    private const int MaxReasonLength = 300;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    /// <summary>Returns when Home Assistant has handled the call, which does not mean that the device has moved.</summary>
    /// <exception cref="HomeException">The call was rejected or failed, or Home Assistant cannot be reached.</exception>
    public static async Task SendAsync(
        HomeAccess access,
        string domain,
        string service,
        JsonObject data,
        OutboundTransport transport,
        CancellationToken cancellationToken
    )
    {
        using var timeout = transport.StartTimeout(Timeout, cancellationToken);
        var command = new JsonObject
        {
            ["type"] = "call_service",
            ["domain"] = domain,
            ["service"] = service,
            ["service_data"] = data.DeepClone(),
        };
        var sent = false;
        JsonElement result;
        try
        {
            using var socket = await HomeAssistantSocket.OpenAsync(access, transport, timeout.Token);
            sent = true;
            await socket.SendCommandAsync(command, timeout.Token);
            do
            {
                result = await socket.ReadAsync(timeout.Token);
            } while (HomeAssistantSocket.GetMessageType(result) is not "result");
        }
        catch (Exception e) when (e is WebSocketException or JsonException || e is HomeException && sent)
        {
            var reason = PlainText.Shown(e.Message, MaxReasonLength);
            throw new HomeException($"The connection to {access.Address.Authority} failed: {reason}")
            {
                MayHaveRun = sent,
            };
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HomeException($"{access.Address.Authority} did not respond in time.") { MayHaveRun = sent };
        }

        if (!result.TryGetProperty("success", out var success) || success.ValueKind is not JsonValueKind.True)
        {
            throw CreateError(result, $"{domain}.{service}", access.Token);
        }
    }

    private static HomeException CreateError(JsonElement result, string service, string token)
    {
        var error = JsonFields.GetField(result, "error");
        var code = JsonFields.GetString(error, "code");
        var message = JsonFields.GetString(error, "message");
        var reason = PlainText.Shown(new SecretRedactor([token]).Redact(message ?? "no reason given"), MaxReasonLength);
        return code is "service_validation_error" or "invalid_format" or "not_found" or "unauthorized"
            ? new($"Home Assistant rejected {service}: {reason}")
            : new($"Home Assistant reported an error for {service}: {reason}") { MayHaveRun = true };
    }
}
