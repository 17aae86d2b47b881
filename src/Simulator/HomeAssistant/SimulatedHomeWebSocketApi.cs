using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using Jarvis.Simulator.Hosting;

namespace Jarvis.Simulator.HomeAssistant;

/// <summary>
/// Home Assistant's WebSocket API: authentication, subscriptions, state queries and service calls, including its error
/// messages.
/// </summary>
internal sealed class SimulatedHomeWebSocketApi(VirtualHome home, string token, bool batchMessages)
    : JsonWebSocketHandler
{
    /// <summary>As in Home Assistant, a client with this many pending messages is disconnected.</summary>
    private const int MaxPendingMessages = 4096;

    /// <summary>Rejects every sign-in, even with a valid token.</summary>
    public bool RejectsAuth { get; set; }

    /// <inheritdoc cref="HomeAssistantHost.ServiceCallErrorStatus"/>
    public int? ServiceCallErrorStatus { get; set; }

    protected override async Task RunSessionAsync(WebSocket socket, HttpContext http)
    {
        if (await AuthenticateAsync(socket, http.RequestAborted))
        {
            MarkAccepted(socket);
            await ProcessCommandsAsync(socket, http.RequestAborted);
        }

        await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, null, http.RequestAborted);
    }

    private async Task<bool> AuthenticateAsync(WebSocket socket, CancellationToken cancellationToken)
    {
        await SendAsync(
            socket,
            new JsonObject { ["type"] = "auth_required", ["ha_version"] = SimulatedHomeRestApi.Version },
            cancellationToken
        );
        var authMessage = await ReadAsync(socket, cancellationToken);
        var isValid =
            !RejectsAuth
            && authMessage?["type"]?.ToString() == "auth"
            && authMessage["access_token"]?.ToString() == token;
        await SendAsync(
            socket,
            isValid
                ? new() { ["type"] = "auth_ok", ["ha_version"] = SimulatedHomeRestApi.Version }
                : new JsonObject { ["type"] = "auth_invalid", ["message"] = "Invalid access token or password" },
            cancellationToken
        );
        return isValid;
    }

    private async Task ProcessCommandsAsync(WebSocket socket, CancellationToken cancellationToken)
    {
        var outgoing = Channel.CreateBounded<JsonObject>(
            new BoundedChannelOptions(MaxPendingMessages)
            {
                SingleReader = true,
                FullMode = BoundedChannelFullMode.Wait,
            }
        );
        var subscriptions = new ConcurrentDictionary<long, bool>();
        void OnStateChanged(VirtualEntity oldState, VirtualEntity newState)
        {
            foreach (var id in subscriptions.Keys)
            {
                Enqueue(CreateStateChangedEvent(id, oldState, newState));
            }
        }
        void Enqueue(JsonObject message)
        {
            if (!outgoing.Writer.TryWrite(message))
            {
                socket.Abort();
            }
        }

        home.Changed += OnStateChanged;
        var writeTask = WriteAsync(socket, outgoing.Reader, cancellationToken);
        try
        {
            for (long lastId = 0; await ReadAsync(socket, cancellationToken) is { } command; )
            {
                if (command["id"] is not JsonValue idValue || !idValue.TryGetValue<long>(out var id))
                {
                    Enqueue(CreateError(0, "invalid_format", "Message incorrectly formatted."));
                    continue;
                }

                Enqueue(
                    id <= lastId
                        ? CreateError(id, "id_reuse", "Identifier values have to increase.")
                        : HandleCommand(id, command, subscriptions, socket)
                );
                lastId = Math.Max(lastId, id);
            }
        }
        finally
        {
            home.Changed -= OnStateChanged;
            outgoing.Writer.TryComplete();
            await writeTask;
        }
    }

    private JsonObject HandleCommand(
        long id,
        JsonObject command,
        ConcurrentDictionary<long, bool> subscriptions,
        WebSocket socket
    )
    {
        switch (command["type"]?.ToString())
        {
            case "ping":
                return new() { ["id"] = id, ["type"] = "pong" };
            case "get_states":
                return CreateResult(id, new JsonArray([.. home.All().Select(e => e.ToJson())]));
            case "get_config":
                return CreateResult(id, SimulatedHomeRestApi.Config());
            case "subscribe_events" when command["event_type"]?.ToString() is null or "state_changed":
                subscriptions[id] = true;
                return CreateResult(id, null);
            case "unsubscribe_events":
                return subscriptions.TryRemove(command["subscription"]?.GetValue<long>() ?? 0, out _)
                    ? CreateResult(id, null)
                    : CreateError(id, "not_found", "Subscription not found.");
            case "subscribe_events":
                return CreateResult(id, null);
            case "call_service":
                return CallService(id, command, socket);
            default:
                return CreateError(id, "unknown_command", "Unknown command.");
        }
    }

    private JsonObject CallService(long id, JsonObject command, WebSocket socket)
    {
        try
        {
            home.CallService(
                $"{command["domain"]}",
                $"{command["service"]}",
                command["service_data"] as JsonObject ?? []
            );
        }
        catch (ServiceValidationException e)
        {
            return CreateError(id, "service_validation_error", $"Validation error: {e.Message}");
        }
        catch (Exception e) when (e is InvalidServiceCallException or InvalidOperationException or FormatException)
        {
            return CreateError(id, "invalid_format", e.Message);
        }

        if (ServiceCallErrorStatus is 0)
        {
            socket.Abort();
        }

        return ServiceCallErrorStatus is null
            ? CreateResult(id, new JsonObject { ["context"] = new JsonObject() })
            : CreateError(id, "home_assistant_error", "The device did not respond.");
    }

    private async Task WriteAsync(
        WebSocket socket,
        ChannelReader<JsonObject> outgoing,
        CancellationToken cancellationToken
    )
    {
        try
        {
            while (await outgoing.WaitToReadAsync(cancellationToken))
            {
                List<JsonNode> messages = [];
                while (outgoing.TryRead(out var message))
                {
                    messages.Add(message);
                }

                if (batchMessages && messages.Count > 1)
                {
                    await SendAsync(socket, new JsonArray([.. messages]), cancellationToken);
                    continue;
                }

                foreach (var message in messages)
                {
                    await SendAsync(socket, message, cancellationToken);
                }
            }
        }
        catch (Exception e)
            when (e is WebSocketException or OperationCanceledException or IOException or InvalidOperationException)
        {
            socket.Abort();
        }
    }

    private static JsonObject CreateStateChangedEvent(long id, VirtualEntity oldState, VirtualEntity newState) =>
        new()
        {
            ["id"] = id,
            ["type"] = "event",
            ["event"] = new JsonObject
            {
                ["event_type"] = "state_changed",
                ["data"] = new JsonObject
                {
                    ["entity_id"] = newState.Id,
                    ["old_state"] = oldState.ToJson(),
                    ["new_state"] = newState.ToJson(),
                },
                ["origin"] = "LOCAL",
                ["time_fired"] = VirtualEntity.FormatTimestamp(newState.UpdatedAt),
                ["context"] = new JsonObject
                {
                    ["id"] = newState.Context,
                    ["parent_id"] = null,
                    ["user_id"] = null,
                },
            },
        };

    private static JsonObject CreateResult(long id, JsonNode? result) =>
        new()
        {
            ["id"] = id,
            ["type"] = "result",
            ["success"] = true,
            ["result"] = result,
        };

    private static JsonObject CreateError(long id, string code, string message) =>
        new()
        {
            ["id"] = id,
            ["type"] = "result",
            ["success"] = false,
            ["error"] = new JsonObject { ["code"] = code, ["message"] = message },
        };
}
