using System.Diagnostics;
using System.Text.Json;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;
using HttpJsonOptions = Microsoft.AspNetCore.Http.Json.JsonOptions;

namespace Jarvis.Platform.Core;

/// <summary>
/// Returns every error as RFC 9457 problem details with a stable <c>code</c> and a <c>traceId</c> for searching the
/// log. Responses never contain a stack trace, file path or secret.
/// </summary>
internal static class ProblemResponses
{
    public static WebApplicationBuilder AddProblems(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<IProblemDetailsWriter, ProblemWriter>();
        builder.Services.AddProblemDetails();
        builder.Services.Configure<RouteHandlerOptions>(o => o.ThrowOnBadRequest = true);
        return builder;
    }

    public static WebApplication UseProblems(this WebApplication app)
    {
        app.UseExceptionHandler(
            new ExceptionHandlerOptions
            {
                ExceptionHandler = HandleAsync,
                SuppressDiagnosticsCallback = context =>
                    context.Exception is BadHttpRequestException or OperationCanceledException,
            }
        );
        app.UseStatusCodePages(context => WriteAsync(context.HttpContext, context.HttpContext.Response.StatusCode));
        return app;
    }

    /// <summary>Writes a problem response. The code and detail default to those of the status.</summary>
    public static async Task WriteAsync(HttpContext context, int status, string? code = null, string? detail = null)
    {
        context.Response.StatusCode = status;
        var problem = new ProblemDetails { Status = status, Detail = detail ?? GetDefaultDetail(context, status) };
        if (code is not null)
        {
            problem.Extensions["code"] = code;
        }

        await context
            .RequestServices.GetRequiredService<IProblemDetailsService>()
            .WriteAsync(new() { HttpContext = context, ProblemDetails = problem });
    }

    private static Task HandleAsync(HttpContext context)
    {
        var failure = context.Features.Get<IExceptionHandlerFeature>();
        return failure?.Error switch
        {
            BadHttpRequestException { InnerException: JsonException json } => WriteAsync(
                context,
                StatusCodes.Status400BadRequest,
                "BAD_JSON",
                InvalidValues.DescribeField(json, failure.Endpoint, GetJsonOptions(context))
                    ?? $"The request body is not valid JSON for this endpoint{DescribeLocation(json)}."
            ),
            BadHttpRequestException badRequest => WriteAsync(context, badRequest.StatusCode),
            OperationCanceledException => WriteAsync(context, StatusCodes.Status499ClientClosedRequest),
            _ => WriteAsync(context, StatusCodes.Status500InternalServerError),
        };
    }

    // The exception handler clears the request's endpoint.
    private static Endpoint? GetEndpoint(HttpContext context) =>
        context.Features.Get<IExceptionHandlerFeature>()?.Endpoint ?? context.GetEndpoint();

    private static JsonSerializerOptions GetJsonOptions(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptions<HttpJsonOptions>>().Value.SerializerOptions;

    private static string DescribeLocation(JsonException json) =>
        (json.Path, json.LineNumber) switch
        {
            ({ Length: > 0 and < 200 } path, { } line) => $" (at {path}, line {line + 1})",
            (_, { } line) => $" (line {line + 1})",
            _ => "",
        };

    private static string? GetDefaultDetail(HttpContext context, int status) =>
        status switch
        {
            400 => InvalidValues.DescribeQuery(context.Request, GetEndpoint(context), GetJsonOptions(context)),
            401 => "Sign in at /api/auth/login and send the token in an Authorization: Bearer header.",
            403 => "Your role does not allow this action.",
            404 => $"{context.Request.Path} was not found.",
            405 => $"This endpoint does not support {context.Request.Method}.",
            413 => "The request body is too large for this endpoint.",
            415 => "Send the request body as application/json.",
            500 => "An internal error occurred. Search the server log for this traceId.",
            _ => null,
        };

    internal static string GetDefaultCode(int status) =>
        status switch
        {
            400 => "BAD_REQUEST",
            401 => "NOT_SIGNED_IN",
            403 => "FORBIDDEN",
            404 => "NOT_FOUND",
            405 => "METHOD_NOT_ALLOWED",
            409 => "CONFLICT",
            413 => "TOO_LARGE",
            415 => "UNSUPPORTED_MEDIA_TYPE",
            429 => "RATE_LIMITED",
            499 => "CLIENT_CLOSED_REQUEST",
            500 => "INTERNAL_ERROR",
            503 => "UNAVAILABLE",
            _ => $"HTTP_{status}",
        };

    // The default writer skips clients whose Accept header excludes JSON, so they would get no error code.
    private sealed class ProblemWriter : IProblemDetailsWriter
    {
        public bool CanWrite(ProblemDetailsContext context) => true;

        public async ValueTask WriteAsync(ProblemDetailsContext context)
        {
            var http = context.HttpContext;
            var problem = context.ProblemDetails;
            var status = problem.Status ??= http.Response.StatusCode;
            problem.Title ??= Microsoft.AspNetCore.WebUtilities.ReasonPhrases.GetReasonPhrase(status)
                is { Length: > 0 } reason
                ? reason
                : "Error";
            problem.Type ??= "about:blank";
            problem.Extensions.TryAdd(
                "code",
                problem is HttpValidationProblemDetails ? "VALIDATION_FAILED" : GetDefaultCode(status)
            );
            problem.Extensions["traceId"] = Activity.Current?.TraceId.ToHexString() ?? http.TraceIdentifier;
            if (problem is HttpValidationProblemDetails validation)
            {
                validation.Errors = validation.Errors.ToDictionary(
                    e => JsonNamingPolicy.CamelCase.ConvertName(e.Key),
                    e => e.Value
                );
            }

            http.Response.StatusCode = status;
            await http.Response.WriteAsJsonAsync(
                problem,
                problem.GetType(),
                options: null,
                "application/problem+json",
                http.RequestAborted
            );
        }
    }
}
