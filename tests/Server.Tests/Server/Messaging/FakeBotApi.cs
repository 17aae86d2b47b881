using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Jarvis.Server.Tests.Server.Messaging;

/// <summary>A message that the bot has sent, as the user sees it now. <c>Buttons</c> maps labels to their data.</summary>
internal sealed record BotMessage(int Id, long ChatId, string Text, IReadOnlyDictionary<string, string> Buttons)
{
    public byte[]? Photo { get; init; }

    public bool HasLinkPreview { get; init; }

    /// <summary>Returns the data of the one button whose label starts with this text.</summary>
    public string GetData(string label) => Buttons.Single(b => b.Key.StartsWith(label, StringComparison.Ordinal)).Value;
}

/// <summary>
/// A loopback stand-in for the Telegram Bot API. Its queue, offsets, conflicts and errors follow the behavior of the official
/// server, tdlib/telegram-bot-api of May 2026. The limits on text and button data are those of the API reference.
/// </summary>
internal sealed class FakeBotApi : IAsyncDisposable
{
    public const string TokenSecret = "AAHsecretPartOfTheTestBotToken_0123456";
    public const string Token = $"4242424242:{TokenSecret}";
    public const string BotName = "jarvis_test_bot";

    /// <summary>The path prefix of a reverse proxy, which a client must keep.</summary>
    private const string Prefix = "/proxy";
    private const long BotId = 4242424242;
    private const int MaxTextLength = 4096;
    private const int MaxDataBytes = 64;
    private const int MaxPollSeconds = 50;
    private static readonly TimeSpan MessageLifetime = TimeSpan.FromDays(1);
    private static readonly TimeSpan PressLifetime = TimeSpan.FromSeconds(150);

    private readonly WebApplication _app;
    private readonly TimeProvider _clock;
    private readonly Lock _lock = new();
    private readonly List<(int Id, DateTimeOffset ExpiresAt, JsonObject Json)> _queue = [];
    private readonly List<JsonObject> _replays = [];
    private readonly List<BotMessage> _messages = [];
    private readonly List<(string Method, DateTimeOffset At)> _calls = [];
    private readonly Dictionary<string, DateTimeOffset> _limitedUntil = [];
    private readonly HashSet<string> _openPresses = [];
    private readonly HashSet<long> _blockedBy = [];

    /// <summary>The waiting long poll. Its result is the conflict that ends it, or null for new updates.</summary>
    private TaskCompletionSource<string?>? _poll;
    private int _nextUpdateId = 700_000_000;
    private int _nextMessageId = 1;

    private FakeBotApi(TimeProvider clock)
    {
        _clock = clock;
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.Run(HandleAsync);
    }

    public string Address => _app.Urls.Single() + Prefix;

    public bool HasWebhook { get; private set; }

    /// <summary>Makes a faulty proxy answer every request with an error that quotes its path.</summary>
    public bool EchoesPath { get; set; }

    /// <summary>Delays the response to <c>getMe</c> until it completes.</summary>
    public Task GetMeDelay { get; set; } = Task.CompletedTask;

    public IReadOnlyList<BotMessage> Messages => Locked(() => _messages.ToList());

    /// <summary>Whether the bot has confirmed every update and waits for more.</summary>
    public bool IsDrained => Locked(() => _queue.Count == 0 && _replays.Count == 0 && _poll is not null);

    public static async Task<FakeBotApi> StartAsync(TimeProvider clock)
    {
        var api = new FakeBotApi(clock);
        await api._app.StartAsync(TestContext.Current.CancellationToken);
        return api;
    }

    public IReadOnlyList<DateTimeOffset> GetCallTimes(string method) =>
        Locked(() => _calls.Where(call => call.Method == method).Select(call => call.At).ToList());

    /// <summary>Queues a user's message and returns its update.</summary>
    public JsonObject Send(long userId, string text, Action<JsonObject>? adjust = null, string type = "message")
    {
        var message = CreateMessage(Locked(() => _nextMessageId++), userId, CreateUser(userId));
        message["text"] = text;
        adjust?.Invoke(message);
        return Enqueue(type, message, MessageLifetime);
    }

    /// <summary>Queues a press in the user's own chat. A modified client can send any data.</summary>
    public JsonObject Press(long userId, int messageId, string data)
    {
        var id = Guid.NewGuid().ToString("N");
        Locked(() => _openPresses.Add(id));
        var press = new JsonObject
        {
            ["id"] = id,
            ["from"] = CreateUser(userId),
            ["message"] = CreateMessage(messageId, userId, CreateBot()),
            ["chat_instance"] = "1",
            ["data"] = data,
        };
        return Enqueue("callback_query", press, PressLifetime);
    }

    /// <summary>Delivers an update again, as the server does when the confirmation has not reached it.</summary>
    public void Replay(JsonObject update)
    {
        lock (_lock)
        {
            _replays.Add(update);
            EndPoll(null);
        }
    }

    /// <summary>Continues with a lower update ID, as the server may after a week without updates.</summary>
    public void RestartUpdateIds() => Locked(() => _nextUpdateId = 1_000);

    /// <summary>Answers a method with 429 for this long.</summary>
    public void Limit(string method, TimeSpan duration) =>
        Locked(() => _limitedUntil[method] = _clock.GetUtcNow() + duration);

    public void Block(long userId) => Locked(() => _blockedBy.Add(userId));

    public void SetWebhook(bool isSet)
    {
        lock (_lock)
        {
            HasWebhook = isSet;
            EndPoll("Conflict: terminated by setWebhook request");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync(CancellationToken.None);
        await _app.DisposeAsync();
    }

    private async Task HandleAsync(HttpContext http)
    {
        JsonObject response;
        try
        {
            response = new() { ["ok"] = true, ["result"] = await CallAsync(http) };
        }
        catch (BotApiException error)
        {
            http.Response.StatusCode = error.Code;
            response = new()
            {
                ["ok"] = false,
                ["error_code"] = error.Code,
                ["description"] = error.Message,
            };
            if (error.RetryAfter is { } seconds)
            {
                http.Response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
                response["parameters"] = new JsonObject { ["retry_after"] = seconds };
            }
        }

        http.Response.ContentType = "application/json";
        await http.Response.WriteAsync(response.ToJsonString(), http.RequestAborted);
    }

    private async Task<JsonNode> CallAsync(HttpContext http)
    {
        var path = http.Request.Path.Value!;
        if (EchoesPath)
        {
            throw new BotApiException(502, $"No upstream for {path} or {Uri.EscapeDataString(path)}");
        }

        if (!path.StartsWith($"{Prefix}/bot{Token}/", StringComparison.Ordinal))
        {
            throw path.StartsWith($"{Prefix}/bot", StringComparison.Ordinal)
                ? new BotApiException(401, "Unauthorized")
                : new BotApiException(404, "Not Found");
        }

        var method = path.Split('/')[^1];
        var (args, file) = await ReadArgumentsAsync(http.Request);
        lock (_lock)
        {
            var now = _clock.GetUtcNow();
            _calls.Add((method, now));
            if (_limitedUntil.TryGetValue(method, out var until) && until > now)
            {
                var seconds = (int)Math.Ceiling((until - now).TotalSeconds);
                throw new BotApiException(429, $"Too Many Requests: retry after {seconds}") { RetryAfter = seconds };
            }
        }

        if (method is "getMe")
        {
            await GetMeDelay.WaitAsync(http.RequestAborted);
        }

        return method is "getUpdates"
            ? await GetUpdatesAsync(args, http.RequestAborted)
            : Locked(() => Call(method, args, file));
    }

    private JsonNode Call(string method, JsonObject args, byte[]? file) =>
        method switch
        {
            "getMe" => CreateBot(),
            "sendMessage" => AddMessage(args, GetText(args), null),
            "sendPhoto" => AddMessage(
                args,
                $"{args["caption"]}",
                file ?? throw BadRequest("there is no photo in the request")
            ),
            "editMessageText" => EditMessage(args, GetText(args)),
            "editMessageReplyMarkup" => EditMessage(args, null),
            "sendChatAction" => JsonValue.Create(true),
            "answerCallbackQuery" when _openPresses.Remove($"{args["callback_query_id"]}") => JsonValue.Create(true),
            "answerCallbackQuery" => throw BadRequest(
                "query is too old and response timeout expired or query ID is invalid"
            ),
            _ => throw new BotApiException(404, "Not Found: method not found"),
        };

    private async Task<JsonNode> GetUpdatesAsync(JsonObject args, CancellationToken aborted)
    {
        var timeout = TimeSpan.FromSeconds(Math.Min(GetNumber(args, "timeout"), MaxPollSeconds));
        var poll = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            if (HasWebhook)
            {
                throw new BotApiException(
                    409,
                    "Conflict: can't use getUpdates method while webhook is active; use deleteWebhook to delete the webhook first"
                );
            }

            // An offset far beyond the queue's end is ignored, and confirms nothing.
            var offset = GetNumber(args, "offset");
            if (offset <= _nextUpdateId + 10)
            {
                _queue.RemoveAll(update => update.Id < offset);
            }

            var waiting = TakeUpdates(args);
            if (waiting.Count > 0 || timeout == TimeSpan.Zero)
            {
                return waiting;
            }

            EndPoll(
                "Conflict: terminated by other getUpdates request; make sure that only one bot instance is running"
            );
            _poll = poll;
        }

        await ((Task)poll.Task)
            .WaitAsync(timeout, _clock, aborted)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_lock)
        {
            if (_poll == poll)
            {
                _poll = null;
                return new JsonArray();
            }
        }

        return await poll.Task is { } conflict
            ? throw new BotApiException(409, conflict)
            : Locked(() => TakeUpdates(args));
    }

    /// <summary>Updates stay in the queue until a later offset confirms them, or until they expire.</summary>
    private JsonArray TakeUpdates(JsonObject args)
    {
        var now = _clock.GetUtcNow();
        _queue.RemoveAll(update => update.ExpiresAt < now);
        var limit = GetNumber(args, "limit") is > 0 and <= 100 and var requested ? (int)requested : 100;
        var updates = new JsonArray([
            .. _replays.Concat(_queue.Select(update => update.Json)).Take(limit).Select(json => json.DeepClone()),
        ]);
        _replays.Clear();
        return updates;
    }

    private JsonObject Enqueue(string type, JsonObject content, TimeSpan lifetime)
    {
        lock (_lock)
        {
            var id = _nextUpdateId++;
            var update = new JsonObject { ["update_id"] = id, [type] = content };
            _queue.Add((id, _clock.GetUtcNow() + lifetime, update));
            EndPoll(null);
            return update;
        }
    }

    private void EndPoll(string? conflict)
    {
        _poll?.SetResult(conflict);
        _poll = null;
    }

    private JsonObject AddMessage(JsonObject args, string text, byte[]? photo)
    {
        var chatId = GetNumber(args, "chat_id");
        if (_blockedBy.Contains(chatId))
        {
            throw new BotApiException(403, "Forbidden: bot was blocked by the user");
        }

        var message = new BotMessage(_nextMessageId++, chatId, text, GetButtons(args))
        {
            Photo = photo,
            HasLinkPreview =
                photo is null && args["link_preview_options"]?["is_disabled"]?.GetValue<bool>() is not true,
        };
        _messages.Add(message);
        return CreateMessage(message.Id, chatId, CreateBot());
    }

    /// <summary>An edit without a keyboard removes the buttons.</summary>
    private JsonObject EditMessage(JsonObject args, string? text)
    {
        var index = _messages.FindIndex(m =>
            m.Id == GetNumber(args, "message_id") && m.ChatId == GetNumber(args, "chat_id")
        );
        var old = index >= 0 ? _messages[index] : throw BadRequest("message to edit not found");
        var edited = old with { Text = text ?? old.Text, Buttons = GetButtons(args) };
        if (edited.Text == old.Text && edited.Buttons.SequenceEqual(old.Buttons))
        {
            throw BadRequest("message is not modified");
        }

        _messages[index] = edited;
        return CreateMessage(old.Id, old.ChatId, CreateBot());
    }

    private JsonObject CreateMessage(int id, long chatId, JsonObject sender) =>
        new()
        {
            ["message_id"] = id,
            ["from"] = sender,
            ["chat"] = new JsonObject { ["id"] = chatId, ["type"] = "private" },
            ["date"] = _clock.GetUtcNow().ToUnixTimeSeconds(),
        };

    private T Locked<T>(Func<T> action)
    {
        lock (_lock)
        {
            return action();
        }
    }

    private static async Task<(JsonObject Args, byte[]? File)> ReadArgumentsAsync(HttpRequest request)
    {
        var aborted = request.HttpContext.RequestAborted;
        if (!request.HasFormContentType)
        {
            using var reader = new StreamReader(request.Body);
            var body = await reader.ReadToEndAsync(aborted);
            return (body.Length == 0 ? [] : JsonNode.Parse(body)!.AsObject(), null);
        }

        var form = await request.ReadFormAsync(aborted);
        var args = new JsonObject(
            form.Select(field => KeyValuePair.Create(field.Key, (JsonNode?)field.Value.ToString()))
        );
        if (form.Files.GetFile($"{args["photo"]}".Replace("attach://", "", StringComparison.Ordinal)) is not { } file)
        {
            return (args, null);
        }

        using var content = new MemoryStream();
        await file.CopyToAsync(content, aborted);
        return (args, content.ToArray());
    }

    private static string GetText(JsonObject args) =>
        $"{args["text"]}".Trim() switch
        {
            "" => throw BadRequest("message text is empty"),
            { Length: > MaxTextLength } => throw BadRequest("message is too long"),
            var text => text,
        };

    private static Dictionary<string, string> GetButtons(JsonObject args)
    {
        var rows = args["reply_markup"]?["inline_keyboard"]?.AsArray() ?? [];
        var buttons = rows.SelectMany(row => row!.AsArray())
            .ToDictionary(button => $"{button!["text"]}", button => $"{button!["callback_data"]}");
        return buttons.Values.All(data => Encoding.UTF8.GetByteCount(data) is > 0 and <= MaxDataBytes)
            ? buttons
            : throw BadRequest("BUTTON_DATA_INVALID");
    }

    private static long GetNumber(JsonObject args, string name) =>
        args[name] is { } value ? long.Parse(value.ToString(), CultureInfo.InvariantCulture) : 0;

    private static JsonObject CreateUser(long id) =>
        new()
        {
            ["id"] = id,
            ["is_bot"] = false,
            ["first_name"] = "Test",
            ["username"] = $"user{id}",
        };

    private static JsonObject CreateBot() =>
        new()
        {
            ["id"] = BotId,
            ["is_bot"] = true,
            ["first_name"] = "Jarvis",
            ["username"] = BotName,
        };

    private static BotApiException BadRequest(string reason) => new(400, $"Bad Request: {reason}");

    private sealed class BotApiException(int code, string description) : Exception(description)
    {
        public int Code => code;

        public int? RetryAfter { get; init; }
    }
}
