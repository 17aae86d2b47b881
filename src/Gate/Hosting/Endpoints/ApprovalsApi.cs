using System.Text;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Gate.Hosting;

/// <summary>The <c>/api/approvals</c> endpoints: list approval requests and decide on them.</summary>
internal static class ApprovalsApi
{
    private const int MaxListed = 500;

    public static void MapApprovalsApi(this IEndpointRouteBuilder app)
    {
        var approvals = app.MapGroup("/api/approvals")
            .WithTags("Approvals")
            .RequireAuthorization("operator")
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .AddEndpointFilter(HidePersonalAsync);
        approvals
            .MapGet("", List)
            .AllowScoped()
            .WithSummary("Calls and proposed fixes that await approval; with all=true, also past requests.");
        approvals
            .MapGet("/{id}", Get)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Returns a pending or past approval request.");
        approvals
            .MapPost("/{id:maxlength(128)}/passkey-challenge", CreatePasskeyChallengeAsync)
            .AllowScoped()
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("Creates a passkey challenge that can approve only this request, with this plan.");
        approvals
            .MapPost("/{id}/decide", DecideAsync)
            .AllowScoped()
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("Approves, denies or edits a pending request.");
        approvals
            .MapPost("/{id}/extend", ExtendAsync)
            .AllowScoped()
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("Restarts the expiry period of a pending request.");
        approvals
            .MapPost("/{id}/undo-denial", UndoDenialAsync)
            .AllowScoped()
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("Lifts a denial, so that the same call can be requested again.");
        approvals
            .MapPost("/{id}/withdraw", Withdraw)
            .AllowScoped()
            .ProducesProblem(409)
            .WithSummary("Withdraws the user's own pending request. Unlike a denial, this does not block the call.");
    }

    private static IReadOnlyList<ApprovalView> List(
        SafetyKernel kernel,
        FixApprovals fixes,
        CurrentUser user,
        bool all = false,
        int limit = 100
    ) =>
        [
            .. kernel
                .Approvals.List(!all, limit)
                .Where(approval => IsVisible(approval, user))
                .Select(fixes.CreateView)
                .Concat(fixes.List())
                .OrderByDescending(approval => approval.RequestedAt)
                .Take(Math.Clamp(limit, 1, MaxListed)),
        ];

    private static Results<Ok<ApprovalView>, ProblemHttpResult> Get(string id, SafetyKernel kernel, FixApprovals fixes)
    {
        var fix = fixes.Find(id);
        if (fix is { ApprovalId: null })
        {
            return TypedResults.Ok(fixes.CreateView(fix));
        }

        return (kernel.Approvals.Find(fix?.ApprovalId ?? id) ?? fixes.FindLatestRequest(id)) is { } approval
            ? TypedResults.Ok(fixes.CreateView(approval))
            : NotFound();
    }

    /// <summary>Guards every route with an ID, because a decision or an edit also returns the plan or the result.</summary>
    private static async ValueTask<object?> HidePersonalAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        var http = context.HttpContext;
        var approvals = http.RequestServices.GetRequiredService<SafetyKernel>().Approvals;
        var approval = http.GetRouteValue("id") is string id ? approvals.Find(id) : null;
        return approval is null || IsVisible(approval, CurrentUser.From(http.User)!) ? await next(context) : NotFound();
    }

    private static ProblemHttpResult NotFound() =>
        ApiError.NotFound("APPROVAL_UNKNOWN", "The approval request was not found.").ToProblem();

    private static bool IsVisible(Approval approval, CurrentUser user) =>
        PersonalCalls.IsVisible(approval.Tool, approval.Person, user.Name, CallerFactory.ToSafetyRole(user.Role));

    private static async Task<Results<Ok<PasskeyChallenge>, ProblemHttpResult>> CreatePasskeyChallengeAsync(
        string id,
        PasskeyApprovalRequest request,
        HttpRequest http,
        PasskeyApprovalService passkeys,
        CurrentUser user,
        CancellationToken cancellationToken
    ) =>
        SecondFactorsApi.ToResult(
            await passkeys.CreateChallengeAsync(user, id, request.Seen, RelyingParty.From(http), cancellationToken)
        );

    private static async Task<
        Results<Ok<ToolCallResponse>, Accepted<ToolCallResponse>, ProblemHttpResult, NoContent>
    > DecideAsync(
        string id,
        DecisionRequest request,
        HttpRequest http,
        SafetyKernel kernel,
        FixApprovals fixes,
        PasskeyApprovalService passkeys,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        Decision? decision = request switch
        {
            { Decision: "approve", Args: { } args, Keyword: null, Secret: null } => new Decision.Edit(
                Encoding.UTF8.GetBytes(args.GetRawText())
            ),
            { Decision: "approve", Args: null } => new Decision.Approve(
                request.Seen,
                request.Keyword,
                AnswerAtOnce: ToolsApi.PrefersAsyncResponse(http)
            )
            {
                Secret = request.Secret,
                AllowsFilesAlways = request.Always is true,
            },
            { Decision: "deny", Args: null, Keyword: null } => new Decision.Deny(request.Reason),
            _ => null,
        };
        if (decision is null)
        {
            return VerdictResults.Problem(
                new(
                    VerdictCode.DenyArgs,
                    "decision must be approve (with keyword, secret and seen, or with new args, which then need approval) "
                        + "or deny (with reason)."
                ),
                null
            );
        }

        if (request.Passkey is { } passkey)
        {
            if (decision is not Decision.Approve { Keyword: null, Seen: { } planDigest })
            {
                return VerdictResults.Problem(
                    new(VerdictCode.DenyArgs, "passkey needs the decision approve with seen, and no keyword or args."),
                    null
                );
            }

            var party = RelyingParty.From(http);
            if (await passkeys.VerifyAsync(user, id, planDigest, passkey, party, cancellationToken) is { } refusal)
            {
                return refusal.ToProblem();
            }
        }

        if (fixes.Find(id) is { } fix)
        {
            var bound = await fixes.BindDecisionAsync(fix, decision, user.Name, cancellationToken);
            if (bound.Value is not { } boundDecision)
            {
                return bound.Error!.ToProblem();
            }

            if (boundDecision.ApprovalId is null)
            {
                return TypedResults.NoContent();
            }

            id = boundDecision.ApprovalId;
            decision = boundDecision.Decision;
        }

        // A proposed fix gets its real ID and digest above, and the digest only if the plan is unchanged.
        if (request.Passkey is not null && decision is Decision.Approve approve)
        {
            decision = approve with { Passkey = new(user.Name, id, approve.Seen!) };
        }

        var outcome = await kernel.Approvals.DecideAsync(
            id,
            decision,
            CallerFactory.CreateOperator(user, kernel),
            cancellationToken
        );
        return outcome switch
        {
            ToolOutcome.Refused { Denied: true } => TypedResults.NoContent(),
            ToolOutcome.Refused => VerdictResults.Problem(outcome.Verdict, outcome.AuditId),
            ToolOutcome.Waiting => TypedResults.Accepted((string?)null, ToolCallResponse.From(outcome)),
            _ => TypedResults.Ok(ToolCallResponse.From(outcome)),
        };
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> ExtendAsync(
        string id,
        SafetyKernel kernel,
        FixApprovals fixes,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        // A fix that nobody has opened does not expire.
        var fix = fixes.Find(id);
        if (fix is { ApprovalId: null })
        {
            return TypedResults.NoContent();
        }

        var caller = CallerFactory.CreateOperator(user, kernel);
        return ToResult(await kernel.Approvals.ExtendAsync(fix?.ApprovalId ?? id, caller, cancellationToken));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> UndoDenialAsync(
        string id,
        SafetyKernel kernel,
        CurrentUser user,
        CancellationToken cancellationToken
    ) =>
        ToResult(
            await kernel.Approvals.UndoDenialAsync(id, CallerFactory.CreateOperator(user, kernel), cancellationToken)
        );

    private static Results<NoContent, ProblemHttpResult> Withdraw(string id, SafetyKernel kernel, CurrentUser user) =>
        kernel.Approvals.WithdrawOwn(id, CallerFactory.CreateOperator(user, kernel))
            ? TypedResults.NoContent()
            : VerdictResults.Problem(new(VerdictCode.DenyReplay, "You have no pending request with this ID."), null);

    internal static Results<NoContent, ProblemHttpResult> ToResult(Verdict verdict) =>
        verdict.Allows ? TypedResults.NoContent() : VerdictResults.Problem(verdict, null);
}
