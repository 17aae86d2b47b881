using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Integrations.Notifications;

/// <summary>
/// An Apprise API server, version 1.2.1 or later. It forwards a message to the services of a configuration that it
/// stores, or to one service URL that is sent with the message.
/// </summary>
internal sealed partial class AppriseChannel(ChannelHttpClient http) : NotificationChannel
{
    /// <summary>Apprise's limits for Teams and Pushover. By default, it passes a longer text on to the service.</summary>
    [Limit("Characters in a message to Apprise")]
    private const int MaxBodyLength = 1_000;
    private const int MaxTitleLength = 250;

    public override string Kind => "apprise";
    public override string Title => "Apprise";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Immutable;

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("url", "Server") { Place = true, Example = "http://apprise.lan:8000" },
            new("service", "Service URL")
            {
                Secret = true,
                Optional = true,
                Example = "pover://user@token",
                Hint = "Enter either the Apprise URL of one service, or a configuration key.",
            },
            new("key", "Configuration key") { Secret = true, Optional = true },
            new("tag", "Tags")
            {
                Optional = true,
                Hint = "Without a tag, only the configuration's untagged services are notified.",
            },
            new("user", "User") { Optional = true, Hint = "For a server with basic authentication." },
            new("password", "Password") { Secret = true, Optional = true },
        ];

    public override string? Validate(ChannelValues values) =>
        ValidateServer(values["url"])
        ?? ValidateTarget(values)
        ?? ValidateCredentials(values["user"], values["password"]);

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var address = new Uri($"{values["url"].TrimEnd('/')}/notify/{values["key"]}");
        using var request = new HttpRequestMessage(HttpMethod.Post, address)
        {
            Content = new StringContent(CreateBody(message, values).ToJsonString(), Encoding.UTF8, "application/json"),
        };
        request.Headers.Accept.ParseAdd("application/json");

        // The response includes Apprise's log of the request, which can exceed the size limit at the debug level.
        request.Headers.Add("X-Apprise-Log-Level", "WARNING");
        if (values["user"].Length > 0)
        {
            var credentials = Encoding.UTF8.GetBytes($"{values["user"]}:{values["password"]}");
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(credentials));
        }

        var (response, json) = await http.SendAsync(
            request,
            [values["service"], values["key"], values["password"]],
            status => DescribeFailure(status, values),
            cancellationToken
        );

        // Another program, or the sign-in page of a proxy, can also answer 200.
        if (json is not JsonObject result || !result.TryGetPropertyValue("error", out var error) || error is not null)
        {
            throw new ChannelException(
                $"{address.Authority} did not confirm the message. Check that it runs Apprise API 1.2.1 or later."
            );
        }

        return new(response);
    }

    private static JsonObject CreateBody(OutboundMessage message, ChannelValues values)
    {
        var notification = message.Notification;
        var link = $"\n{message.Link}";
        var text = MessageText.Shorten(LockScreenText.Create(message), candidate =>
            candidate.Length + link.Length <= MaxBodyLength
        );
        var title = MessageText.Shorten(notification.Headline, candidate => candidate.Length <= MaxTitleLength);
        var body = new JsonObject
        {
            ["title"] = title,
            ["body"] = (text + link).Trim() is { Length: > 0 } content ? content : title,
            ["format"] = "text",
            ["type"] = notification switch
            {
                { IsClosed: true } => "info",
                { IsResolved: true } => "success",
                { Severity: Severity.Critical or Severity.Error } => "failure",
                { Severity: Severity.Warning } => "warning",
                _ => "info",
            },
        };
        if (values["service"].Length > 0)
        {
            body["urls"] = values["service"];
        }

        if (values["tag"].Length > 0)
        {
            body["tag"] = values["tag"];
        }

        return body;
    }

    /// <summary>Never quotes Apprise's log, which can hold secrets that only that server knows.</summary>
    private static string? DescribeFailure(HttpStatusCode status, ChannelValues values) =>
        (status, HasKey: values["key"].Length > 0) switch
        {
            (HttpStatusCode.NoContent, true) =>
                "Apprise sent nothing, because it has no configuration with this key (HTTP 204). Check the configuration key.",
            (HttpStatusCode.NoContent, false) =>
                "Apprise sent nothing, because the service URL is invalid or its service is disabled (HTTP 204). Check the service URL.",
            (HttpStatusCode.FailedDependency, true) =>
                "Apprise could not deliver the message (HTTP 424): a service failed, or none matches the tags. Check the tags and Apprise's log.",
            (HttpStatusCode.FailedDependency, false) =>
                "Apprise could not deliver the message to the service (HTTP 424). Check the service URL and Apprise's log.",
            (HttpStatusCode.Unauthorized, _) =>
                "The Apprise server refused the sign-in (HTTP 401). Check the user and the password.",
            _ => null,
        };

    private static string? ValidateServer(string url)
    {
        if (ExternalAddress.GetError(url, sendsSecret: true) is { } error)
        {
            return error;
        }

        // The address is not stored as a secret, so it must not hold the key.
        var address = new Uri(url);
        return address.Query.Length > 0 || EndpointPattern().IsMatch(address.AbsolutePath)
            ? "Enter only the server's address, without /notify, the key or a query, for example http://apprise.lan:8000."
            : null;
    }

    private static string? ValidateTarget(ChannelValues values)
    {
        var (service, key, tag) = (values["service"], values["key"], values["tag"]);
        if ((service.Length > 0) == (key.Length > 0))
        {
            return "Enter either a service URL or a configuration key.";
        }

        if (key.Length > 0)
        {
            if (!KeyPattern().IsMatch(key))
            {
                return "The configuration key must be up to 128 letters, digits, hyphens and underscores.";
            }

            return tag.Length == 0 || TagPattern().IsMatch(tag)
                ? null
                : "Tags must be letters, digits, hyphens and underscores, separated by commas, for example admins, phone.";
        }

        if (!ServicePattern().IsMatch(service))
        {
            return "The service URL must begin with the service's scheme, for example pover://user@token.";
        }

        // Apprise skips an invalid URL and reports success if the others work.
        if (SecondServicePattern().IsMatch(service))
        {
            return "Enter one service URL, and add another channel for each further service.";
        }

        return tag.Length > 0 ? "Tags apply only to a configuration key. Remove them." : null;
    }

    private static string? ValidateCredentials(string user, string password)
    {
        if ((user.Length > 0) != (password.Length > 0))
        {
            return "Enter both the user and the password, or neither.";
        }

        return user.Contains(':', StringComparison.Ordinal) ? "The user must not contain a colon." : null;
    }

    [GeneratedRegex("/(notify|cfg)(/|$)")]
    private static partial Regex EndpointPattern();

    [GeneratedRegex(@"\A[-_A-Za-z0-9]{1,128}\z")]
    private static partial Regex KeyPattern();

    [GeneratedRegex(@"\A[A-Za-z0-9][-_A-Za-z0-9 ,|:+&]*\z")]
    private static partial Regex TagPattern();

    [GeneratedRegex(@"\A[A-Za-z0-9]{1,32}://")]
    private static partial Regex ServicePattern();

    [GeneratedRegex(@"[\s,][A-Za-z0-9]{1,32}://")]
    private static partial Regex SecondServicePattern();
}
