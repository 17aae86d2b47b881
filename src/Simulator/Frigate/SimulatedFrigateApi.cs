using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.Frigate;

/// <summary>The part of Frigate's HTTP API that integrations use, with each version's response format.</summary>
internal sealed class SimulatedFrigateApi(
    VirtualFrigate frigate,
    FrigateHostOptions options,
    TimeProvider clock,
    ConcurrentDictionary<string, int> streamCounts,
    ConcurrentDictionary<string, int> requestCounts,
    SimulatedGo2RtcApi videos
)
{
    private const string Cookie = "frigate_token";
    private const int MaxBodyBytes = 4096;
    private static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(5);
    private readonly string token = Convert.ToHexString(RandomNumberGenerator.GetBytes(24));
    private readonly ConcurrentDictionary<string, (DateTimeOffset At, string Body)> cache = new();

    private bool IsAtLeast(string version) => string.CompareOrdinal(options.Version, version) >= 0;

    public async Task ServeAsync(HttpContext http)
    {
        var request = http.Request;
        var parts = (request.Path.Value ?? "").Split('/', StringSplitOptions.RemoveEmptyEntries);
        requestCounts.AddOrUpdate(request.Path.Value ?? "", 1, (_, count) => count + 1);
        if (request.Method == "POST" && parts is ["api", "login"] && IsAtLeast("0.14"))
        {
            await SignInAsync(http);
        }
        else if (parts is not (["api", ..] or ["live", "mse", "api", "ws"]))
        {
            await SendErrorAsync(http, 404, "Not Found");
        }
        else if (!IsAuthenticated(request))
        {
            http.Response.StatusCode = 401;
        }
        else if (request.Method != "GET")
        {
            await SendErrorAsync(http, 405, "Method Not Allowed");
        }
        else if (parts[0] == "live")
        {
            await videos.ServeAsync(http);
        }
        else
        {
            await ReadAsync(http, parts[1..]);
        }
    }

    private Task ReadAsync(HttpContext http, string[] path) =>
        path switch
        {
            ["version"] => SendTextAsync(http, $"{options.Version}.0-simulated", "text/plain"),
            ["config"] => SendJsonAsync(http, Config),
            ["stats"] => SendJsonAsync(http, Stats, cached: false),
            ["faces"] when IsAtLeast("0.17") && options.IsViewer => SendErrorAsync(
                http,
                403,
                "The admin role is required."
            ),
            ["faces"] when IsAtLeast("0.16") => SendJsonAsync(http, Faces),
            ["sub_labels"] => SendJsonAsync(http, () =>
                new JsonArray([.. VirtualFrigate.People.Select(p => JsonValue.Create(p))])
            ),
            ["events"] => EventsAsync(http),
            ["events", var id] => Find(id) is { } trackedObject
                ? SendJsonAsync(http, () => ToEventJson(trackedObject))
                : SendErrorAsync(http, 404, "Event not found"),
            ["events", var id, "thumbnail.jpg"] => Find(id) is { } trackedObject
                ? SendJpegAsync(http, CameraRecordings.GetThumbnail(trackedObject.Camera, trackedObject.Label))
                : SendErrorAsync(http, 404, "Event not found"),
            ["events", var id, "snapshot.jpg"] => Find(id) is { } trackedObject
                ? SendJpegAsync(http, CameraRecordings.GetPicture(trackedObject.Camera, trackedObject.Label))
                : SendErrorAsync(http, 404, "Event not found"),
            ["events", var id, "clip.mp4"] => Find(id) is { } trackedObject && HasClip(trackedObject)
                ? SendClipAsync(http)
                : SendErrorAsync(http, 404, "Clip not available"),
            [var camera, "latest.jpg"] when VirtualFrigate.Cameras.Contains(camera) => LatestAsync(http, camera),
            [var camera] when VirtualFrigate.Cameras.Contains(camera) => StreamAsync(http, camera),
            [_] or [_, "latest.jpg"] => SendErrorAsync(http, 404, "Camera not found"),
            _ => SendErrorAsync(http, 404, "Not Found"),
        };

    private VirtualTrackedObject? Find(string id) => frigate.GetTrackedObjects().FirstOrDefault(v => v.Id == id);

    private bool HasClip(VirtualTrackedObject trackedObject) => frigate.Now >= trackedObject.End;

    /// <summary>Supports range requests before 0.15. From 0.15 the clip is streamed without a content length.</summary>
    private async Task SendClipAsync(HttpContext http)
    {
        var clip = CameraRecordings.Clip;
        await (
            IsAtLeast("0.15")
                ? Results.Stream(body => body.WriteAsync(clip, http.RequestAborted).AsTask(), "video/mp4")
                : Results.Bytes(clip, "video/mp4", enableRangeProcessing: true)
        ).ExecuteAsync(http);
    }

    private Task EventsAsync(HttpContext http)
    {
        var query = http.Request.Query;
        string[]? GetFilter(string pluralName, string singularName) =>
            (query[pluralName].FirstOrDefault() ?? query[singularName].FirstOrDefault()) is { } text and not "all"
                ? text.Split(',')
                : null;
        double? GetNumber(string name) =>
            double.TryParse(query[name], CultureInfo.InvariantCulture, out var value) ? value : null;
        if (query["limit"].FirstOrDefault() is { } text && !int.TryParse(text, out _))
        {
            return SendErrorAsync(http, IsAtLeast("0.15") ? 422 : 500, "limit: Input should be a valid integer");
        }

        return SendJsonAsync(http, () =>
        {
            var cameras = GetFilter("cameras", "camera");
            var labels = GetFilter("labels", "label");
            var faces = GetFilter("sub_labels", "sub_label");
            var matches = frigate
                .GetTrackedObjects()
                .Where(v =>
                    (cameras is null || cameras.Contains(v.Camera))
                    && (labels is null || labels.Contains(v.Label))
                    && (faces is null || faces.Contains(v.FaceAt(frigate.Now) ?? "None"))
                    && !(GetNumber("before") <= ToUnixSeconds(v.Start))
                    && !(GetNumber("after") >= ToUnixSeconds(v.Start))
                );
            return new JsonArray([.. matches.Take((int)(GetNumber("limit") ?? 100)).Select(ToEventJson)]);
        });
    }

    private JsonObject ToEventJson(VirtualTrackedObject trackedObject)
    {
        var face = trackedObject.FaceAt(frigate.Now);
        var data = new JsonObject
        {
            ["box"] = new JsonArray(0.47, 0.34, 0.17, 0.52),
            ["score"] = trackedObject.Score,
            ["top_score"] = trackedObject.Score,
            ["type"] = "object",
            ["attributes"] = new JsonArray(),
        };
        if (face is not null)
        {
            data["sub_label_score"] = 0.94;
        }

        var row = new JsonObject
        {
            ["id"] = trackedObject.Id,
            ["camera"] = trackedObject.Camera,
            ["label"] = trackedObject.Label,
            ["sub_label"] = face,
            ["zones"] = new JsonArray(trackedObject.Camera == "front_door" ? ["porch"] : []),
            ["start_time"] = ToUnixSeconds(trackedObject.Start),
            ["end_time"] = frigate.Now < trackedObject.End ? null : ToUnixSeconds(trackedObject.End),
            ["has_clip"] = HasClip(trackedObject),
            ["has_snapshot"] = true,
            ["plus_id"] = null,
            ["retain_indefinitely"] = false,
            ["top_score"] = null,
            ["false_positive"] = null,
            ["box"] = null,
            ["data"] = data,
        };
        if (IsAtLeast("0.15"))
        {
            row.Remove("top_score");
            row.Remove("box");
        }

        return row;
    }

    private JsonObject Config() =>
        new()
        {
            ["cameras"] = new JsonObject(
                VirtualFrigate.Cameras.Select(name =>
                    KeyValuePair.Create<string, JsonNode?>(
                        name,
                        new JsonObject
                        {
                            ["name"] = name,
                            ["enabled"] = true,
                            ["detect"] = new JsonObject
                            {
                                ["enabled"] = true,
                                ["width"] = 1280,
                                ["height"] = 720,
                                ["fps"] = 5,
                            },
                            ["live"] = IsAtLeast("0.15")
                                ? new JsonObject
                                {
                                    ["streams"] = new JsonObject { [name] = name },
                                    ["height"] = 720,
                                    ["quality"] = 8,
                                }
                                : new JsonObject
                                {
                                    ["stream_name"] = name,
                                    ["height"] = 720,
                                    ["quality"] = 8,
                                },
                            ["zones"] =
                                name == "front_door"
                                    ? new JsonObject
                                    {
                                        ["porch"] = new JsonObject { ["coordinates"] = "0.3,0.5,0.9,0.5,0.9,1,0.3,1" },
                                    }
                                    : new JsonObject(),
                        }
                    )
                )
            ),
            ["go2rtc"] = new JsonObject
            {
                ["streams"] = new JsonObject(
                    VirtualFrigate.Cameras.Select(name =>
                        KeyValuePair.Create<string, JsonNode?>(name, new JsonArray($"rtsp://10.0.0.9:554/{name}"))
                    )
                ),
            },
            ["mqtt"] = new JsonObject
            {
                ["enabled"] = false,
                ["host"] = "",
                ["port"] = 1883,
                ["topic_prefix"] = "frigate",
            },
            ["face_recognition"] = IsAtLeast("0.16")
                ? new JsonObject { ["enabled"] = true, ["recognition_threshold"] = 0.9 }
                : null,
        };

    private JsonObject Stats() =>
        new()
        {
            ["cameras"] = new JsonObject(
                VirtualFrigate.Cameras.Select(name =>
                    KeyValuePair.Create<string, JsonNode?>(
                        name,
                        new JsonObject
                        {
                            ["camera_fps"] = 5.1,
                            ["process_fps"] = 5.1,
                            ["skipped_fps"] = 0.0,
                            ["detection_fps"] = 1.2,
                            ["detection_enabled"] = true,
                        }
                    )
                )
            ),
            ["service"] = new JsonObject { ["version"] = options.Version, ["uptime"] = 86_400 },
        };

    private static JsonObject Faces() =>
        new(
            VirtualFrigate
                .People.Append("train")
                .Select(name =>
                    KeyValuePair.Create<string, JsonNode?>(name, new JsonArray($"{name}-1.webp", $"{name}-2.webp"))
                )
        );

    private Task LatestAsync(HttpContext http, string camera) =>
        HasValidHeight(http)
            ? SendJpegAsync(http, GetCurrentPicture(camera))
            : SendErrorAsync(http, 400, "Invalid height / width requested");

    private async Task StreamAsync(HttpContext http, string camera)
    {
        var fps = int.TryParse(http.Request.Query["fps"], out var requestedFps) ? Math.Clamp(requestedFps, 1, 30) : 3;
        streamCounts.AddOrUpdate(camera, 1, (_, count) => count + 1);
        http.Response.ContentType = "multipart/x-mixed-replace; boundary=frame";
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1.0 / fps), clock);
        try
        {
            do
            {
                // No Content-Length, as in Frigate.
                await http.Response.Body.WriteAsync(
                    "--frame\r\nContent-Type: image/jpeg\r\n\r\n"u8.ToArray(),
                    http.RequestAborted
                );
                await http.Response.Body.WriteAsync(GetCurrentPicture(camera), http.RequestAborted);
                await http.Response.Body.WriteAsync("\r\n\r\n"u8.ToArray(), http.RequestAborted);
                await http.Response.Body.FlushAsync(http.RequestAborted);
            } while (await timer.WaitForNextTickAsync(http.RequestAborted));
        }
        catch (OperationCanceledException)
        {
            // The client disconnected.
        }
    }

    private byte[] GetCurrentPicture(string camera) =>
        CameraRecordings.GetPicture(camera, frigate.GetVisibleObjects(camera, frigate.Now).FirstOrDefault()?.Label);

    /// <summary>The stored pictures have one size, so the requested height has no other effect.</summary>
    private bool HasValidHeight(HttpContext http) =>
        http.Request.Query[IsAtLeast("0.15") ? "height" : "h"].FirstOrDefault() is not { } text
        || (int.TryParse(text, out var height) && height > 0);

    private bool IsAuthenticated(HttpRequest request) =>
        options.User is null
        || !IsAtLeast("0.14")
        || request.Cookies[Cookie] == token
        || request.Headers.Authorization == $"Bearer {token}";

    private async Task SignInAsync(HttpContext http)
    {
        JsonNode? body = null;
        try
        {
            var buffer = new byte[MaxBodyBytes];
            var length = await http.Request.Body.ReadAtLeastAsync(
                buffer,
                MaxBodyBytes,
                throwOnEndOfStream: false,
                http.RequestAborted
            );
            body = JsonNode.Parse(Encoding.UTF8.GetString(buffer, 0, length));
        }
        catch (JsonException)
        {
            // Rejected below, like a request without a user name.
        }

        if (options.User is null || $"{body?["user"]}" != options.User || $"{body?["password"]}" != options.Password)
        {
            await SendErrorAsync(http, 401, "Login failed");
            return;
        }

        http.Response.Cookies.Append(Cookie, token, new CookieOptions { HttpOnly = true, Path = "/" });
    }

    /// <summary>
    /// Frigate's reverse proxy caches a response for a few seconds, unless the request bypasses the cache.
    /// </summary>
    private Task SendJsonAsync(HttpContext http, Func<JsonNode> body, bool cached = true)
    {
        var key = $"{http.Request.Path}{http.Request.QueryString}";
        var bypassCache = !cached || http.Request.Headers["X-Cache-Bypass"].ToString() is not ("" or "0");
        if (bypassCache || !cache.TryGetValue(key, out var entry) || clock.GetUtcNow() - entry.At >= CacheDuration)
        {
            entry = (clock.GetUtcNow(), body().ToJsonString());
            if (cache.Count > 100)
            {
                cache.Clear();
            }

            cache[key] = entry;
        }

        return SendTextAsync(http, entry.Body, "application/json");
    }

    private static Task SendJpegAsync(HttpContext http, byte[] jpeg)
    {
        http.Response.ContentType = "image/jpeg";
        http.Response.ContentLength = jpeg.Length;
        return http.Response.Body.WriteAsync(jpeg, http.RequestAborted).AsTask();
    }

    private static Task SendErrorAsync(HttpContext http, int status, string message)
    {
        http.Response.StatusCode = status;
        return SendTextAsync(
            http,
            new JsonObject { ["success"] = false, ["message"] = message }.ToJsonString(),
            "application/json"
        );
    }

    private static Task SendTextAsync(HttpContext http, string text, string type)
    {
        http.Response.ContentType = type;
        return http.Response.WriteAsync(text, http.RequestAborted);
    }

    private static double ToUnixSeconds(DateTimeOffset at) => at.ToUnixTimeMilliseconds() / 1000.0;
}
