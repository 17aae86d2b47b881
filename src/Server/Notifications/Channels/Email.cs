using System.Net.Sockets;
using Jarvis.Safety;
using Jarvis.Server.Hosting;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>Plain text by SMTP; mails about one thing are one conversation.</summary>
internal sealed class Email(TimeProvider time) : Channel
{
    private const int ToConnect = 20_000;
    private const string StartTls = "STARTTLS";
    private const string Tls = "TLS";
    private const string Plain = "none";

    public override string Kind => "email";
    public override string Title => "E-mail";
    public override Manner Manner => Manner.Stays;

    // A server may look through a mail for minutes before it says that it has it: who asks again before that sends it twice.
    public override TimeSpan Patience => TimeSpan.FromMinutes(5);

    public override IReadOnlyList<ChannelField> Fields =>
        [
            new("host", "Mail server") { Place = true, Example = "smtp.example.com" },
            new("port", "Port") { Example = "587", Hint = "587 goes with STARTTLS, 465 with TLS." },
            new("security", "Encryption") { Choices = [StartTls, Tls, Plain] },
            new("user", "User") { Optional = true },
            new("password", "Password")
            {
                Secret = true,
                Optional = true,
                Hint = "Many providers want one made for this program alone.",
            },
            new("from", "From") { Example = "jarvis@example.com" },
            new("to", "To") { Example = "you@example.com, them@example.com" },
        ];

    public override string? Mistake(ChannelValues values) =>
        !ushort.TryParse(values["port"], out var port) || port == 0
            ? "The port must be a number from 1 to 65535, as 587."
        : Uri.CheckHostName(values["host"]) is UriHostNameType.Unknown
            ? "The mail server must be a name or an address alone, as smtp.example.com."
        : !MailboxAddress.TryParse(values["from"], out _) ? "From must be one address, as jarvis@example.com."
        : !InternetAddressList.TryParse(values["to"], out var to)
        || to.Count == 0
        || to.Any(a => a is not MailboxAddress)
            ? "To must be addresses with commas between them."
        : values["security"] is Plain && values["password"].Length > 0 && !OutsideAddress.StaysHome(values["host"])
            ? "A password goes over the internet only encrypted; choose STARTTLS or TLS."
        : null;

    public override async Task<Taken> SendAsync(
        Letter letter,
        ChannelValues values,
        CancellationToken cancellationToken
    )
    {
        var from = MailboxAddress.Parse(values["from"]);
        using var mail = new MimeMessage
        {
            Subject = $"[Jarvis] {letter.Notice.Headline}",
            Date = time.GetUtcNow(),
            MessageId = $"{letter.Id}@{from.Domain}",
            Body = new TextPart("plain") { Text = $"{letter.Notice.Headline}\n\n{letter.Body}\n" },
        };
        mail.From.Add(from);
        mail.To.AddRange(InternetAddressList.Parse(values["to"]));
        // So that no holiday notice answers.
        mail.Headers.Add("Auto-Submitted", "auto-generated");
        if (letter.Before is { } before)
        {
            mail.InReplyTo = before;
            mail.References.Add(before);
        }

        var host = values["host"];
        var secrets = new SecretRedactor([values["password"]]);
        using var client = new SmtpClient { Timeout = ToConnect, CheckCertificateRevocation = false };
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

            client.Timeout = (int)Patience.TotalMilliseconds;
            var said = await client.SendAsync(mail, cancellationToken);
            await LeaveAsync(client);
            return new(PlainText.Shown(secrets.Redact(said), 300), mail.MessageId);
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
                        $"The certificate of {host} does not verify, or it does not speak TLS on this port.",
                    NotSupportedException =>
                        $"{host} does not offer what was chosen: {PlainText.Shown(e.Message, 200)}",
                    SocketException or TimeoutException => $"{host} cannot be reached: {e.Message}",
                    _ => $"{host} refused it: {PlainText.Shown(secrets.Redact(e.Message), 300)}",
                }
            );
        }
    }

    /// <summary>It has the mail: that a farewell fails changes nothing.</summary>
    private static async Task LeaveAsync(SmtpClient client)
    {
        try
        {
            using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(2));
            await client.DisconnectAsync(quit: true, patience.Token);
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
            // Gone is gone.
        }
    }
}
