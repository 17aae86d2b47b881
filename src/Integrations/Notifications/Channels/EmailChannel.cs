using System.Net.Sockets;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Jarvis.Integrations.Notifications;

/// <summary>Plain-text email over SMTP. Messages of one thread form one conversation.</summary>
internal sealed class EmailChannel(TimeProvider time) : NotificationChannel
{
    private const int ConnectTimeoutMs = 20_000;
    private const string StartTls = "STARTTLS";
    private const string Tls = "TLS";
    private const string Plain = "none";

    public override string Kind => "email";
    public override string Title => "E-mail";
    public override MessageUpdateMode UpdateMode => MessageUpdateMode.Immutable;

    // A server may scan a message for minutes before accepting it. Retrying earlier would send it twice.
    public override TimeSpan SendTimeout => TimeSpan.FromMinutes(5);

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("host", "Mail server") { Place = true, Example = "smtp.example.com" },
            new("port", "Port")
            {
                Place = true,
                Example = "587",
                Hint = "Use 587 with STARTTLS, or 465 with TLS.",
            },
            new("security", "Encryption") { Place = true, Choices = [StartTls, Tls, Plain] },
            new("user", "User") { Optional = true },
            new("password", "Password")
            {
                Secret = true,
                Optional = true,
                Hint = "Many providers require an app password.",
            },
            new("from", "From") { Example = "jarvis@example.com" },
            new("to", "To") { Example = "you@example.com, them@example.com" },
        ];

    public override string? Validate(ChannelValues values)
    {
        if (!ushort.TryParse(values["port"], out var port) || port == 0)
        {
            return "The port must be a number from 1 to 65535, such as 587.";
        }

        if (NumericHost.GetError(values["host"]) is { } hostError)
        {
            return hostError;
        }

        if (Uri.CheckHostName(values["host"]) is UriHostNameType.Unknown)
        {
            return "The mail server must be only a host name or IP address, such as smtp.example.com.";
        }

        if (!MailboxAddress.TryParse(values["from"], out _))
        {
            return "From must be a single email address, such as jarvis@example.com.";
        }

        if (
            !InternetAddressList.TryParse(values["to"], out var to)
            || to.Count == 0
            || to.Any(a => a is not MailboxAddress)
        )
        {
            return "To must be one or more email addresses, separated by commas.";
        }

        if (
            values["security"] is Plain
            && values["password"].Length > 0
            && !ExternalAddress.IsPrivateHost(values["host"])
        )
        {
            return "Sending a password over the internet requires encryption. Choose STARTTLS or TLS.";
        }

        return null;
    }

    public override async Task<DeliveryReceipt> SendAsync(
        OutboundMessage message,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var from = MailboxAddress.Parse(values["from"]);
        using var mail = new MimeMessage
        {
            Subject = $"[Jarvis] {message.Notification.Headline}",
            Date = time.GetUtcNow(),
            MessageId = $"{message.Id}@{from.Domain}",
            Body = new TextPart("plain") { Text = $"{message.Notification.Headline}\n\n{message.Body}\n" },
        };
        mail.From.Add(from);
        mail.To.AddRange(InternetAddressList.Parse(values["to"]));
        // Prevents out-of-office replies.
        mail.Headers.Add("Auto-Submitted", "auto-generated");
        if (message.PreviousMessageId is { } previousId)
        {
            mail.InReplyTo = previousId;
            mail.References.Add(previousId);
        }

        var host = values["host"];
        var secrets = new SecretRedactor([values["password"]]);
        using var work = ExternalWork.Begin();
        using var client = new SmtpClient { Timeout = ConnectTimeoutMs, CheckCertificateRevocation = false };
        try
        {
            await client.ConnectAsync(
                host,
                ushort.Parse(values["port"], System.Globalization.CultureInfo.InvariantCulture),
                values["security"] switch
                {
                    Tls => SecureSocketOptions.SslOnConnect,
                    Plain => SecureSocketOptions.None,
                    _ => SecureSocketOptions.StartTls,
                },
                cancellationToken
            );
            if (values["user"].Length > 0)
            {
                await client.AuthenticateAsync(values["user"], values["password"], cancellationToken);
            }

            client.Timeout = (int)SendTimeout.TotalMilliseconds;
            var response = await client.SendAsync(mail, cancellationToken);
            await DisconnectAsync(client);
            return new(PlainText.Shown(secrets.Redact(response), 300), mail.MessageId);
        }
        catch (Exception e)
            when (e
                    is CommandException
                        or ProtocolException
                        or SslHandshakeException
                        or AuthenticationException
                        or SocketException
                        or IOException
                        or NotSupportedException
                        or TimeoutException
            )
        {
            throw new ChannelException(
                e switch
                {
                    SslHandshakeException =>
                        $"Cannot verify the certificate of {host}, or it does not use TLS on this port.",
                    NotSupportedException =>
                        $"{host} does not support the selected settings: {PlainText.Shown(e.Message, 200)}",
                    SocketException or TimeoutException => $"Cannot reach {host}: {e.Message}",
                    _ => $"{host} rejected the message: {PlainText.Shown(secrets.Redact(e.Message), 300)}",
                }
            );
        }
    }

    /// <summary>Disconnects and ignores errors.</summary>
    private static async Task DisconnectAsync(SmtpClient client)
    {
        try
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(2), TimeProvider.System);
            await client.DisconnectAsync(quit: true, timeout.Token);
        }
        catch (Exception e)
            when (e
                    is CommandException
                        or ProtocolException
                        or SocketException
                        or IOException
                        or OperationCanceledException
            )
        {
            // The server has already accepted the message.
        }
    }
}
