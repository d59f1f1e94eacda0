package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageExecution;
import dev.postage.agent.boot.PostageRequest;
import dev.postage.agent.boot.PostageRequestHooks;
import dev.postage.agent.boot.PostageSlice;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.library.LibraryCheck;
import dev.postage.agent.library.request.Hook;
import dev.postage.agent.library.request.Hooks;
import dev.postage.agent.library.request.Request;
import java.util.Optional;

/** Runs the hooks of frameworks, and ends each slice with the method in which it began. No failure reaches the program. Thread-safe. */
public final class HookRunner extends PostageRequestHooks {

    private final Hooks hooks;
    private final RequestCosts requests;
    private final Optional<HandlerRows> handlers;
    private final InnerHandlers inner;
    private final InvocationCosts invocations;
    private final LibraryCheck libraries;
    private final CoverageLog coverage;

    public HookRunner(
            Hooks hooks,
            RequestCosts requests,
            Optional<HandlerRows> handlers,
            InnerHandlers inner,
            InvocationCosts invocations,
            LibraryCheck libraries,
            CoverageLog coverage) {
        this.hooks = hooks;
        this.requests = requests;
        this.handlers = handlers;
        this.inner = inner;
        this.invocations = invocations;
        this.libraries = libraries;
        this.coverage = coverage;
    }

    @Override
    protected void enters(PostageThread state, int hook, String method, Object self, Object[] arguments) {
        HookedCall call = new HookedCall(requests, state, hook, method, self, arguments);
        state.hookedCall = call;
        state.trackedCallDepth++;
        state.allocatedBytesUnknown = true;
        if (hooks.get(hook).role() == Hook.Role.CALL) {
            enter(state, call);
        }
    }

    @Override
    protected void leaves(PostageThread state, int hook, Object result, boolean thrown) {
        HookedCall call = (HookedCall) state.hookedCall;
        // after a stack overflow, inner calls may not have reported their ends
        while (call != null && call.hook != hook) {
            call = call.around;
        }
        if (call != null) {
            call.result = result;
            if (call.hasMessage || hooks.get(hook).role() == Hook.Role.CALL) {
                exit(state, call, thrown);
            }
            state.hookedCall = call.around;
            state.trackedCallDepth = call.callDepth;
        }
    }

    @Override
    protected void takesMessage(PostageThread state, Object message) {
        HookedCall call = messageLoop(state);
        if (call == null || message == null || (call.hasMessage && call.arguments[0] == message)) {
            return;
        }
        if (call.hasMessage) {
            exit(state, call, false);
        }
        call.arguments[0] = message;
        call.source = call.lastIterator;
        call.hasMessage = true;
        enter(state, call);
    }

    @Override
    protected void advances(PostageThread state, Object iterator) {
        HookedCall call = messageLoop(state);
        if (call != null) {
            call.lastIterator = iterator;
            if (call.hasMessage && (iterator == null || iterator == call.source)) {
                exit(state, call, false);
            }
        }
    }

    private HookedCall messageLoop(PostageThread state) {
        HookedCall call = (HookedCall) state.hookedCall;
        while (call != null && hooks.get(call.hook).role() != Hook.Role.MESSAGES) {
            call = call.around;
        }
        return call;
    }

    private void enter(PostageThread state, HookedCall call) {
        call.execution = state.currentInvocation;
        try {
            hooks.get(call.hook).enter(call);
        } catch (RuntimeException | LinkageError e) {
            unsupported(call, e);
        } catch (VirtualMachineError e) {
            failed(e);
        }
    }

    private void exit(PostageThread state, HookedCall call, boolean thrown) {
        call.threw = thrown;
        try {
            hooks.get(call.hook).exit(call);
        } catch (RuntimeException | LinkageError e) {
            unsupported(call, e);
        } catch (VirtualMachineError e) {
            failed(e);
        }
        call.entered = Request.NONE;
        call.hasMessage = false;
        unwindTo(state, call.execution);
    }

    @Override
    protected void resumes(PostageThread state, PostageRequest request, boolean wholeThread) {
        try {
            PostageSlice slice = requests.resume(state, request);
            slice.callDepth = state.trackedCallDepth;
            slice.wholeThread = wholeThread;
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    @Override
    protected void pauses(PostageThread state) {
        unwindTo(state, state.requestSlice.around);
    }

    @Override
    protected void entersHandler(
            PostageThread state,
            Object self,
            Object message,
            String method,
            boolean task,
            int classNumber,
            int number) {
        try {
            handlers.orElseThrow().enters(state, self, message, method, task, classNumber, number);
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    @Override
    protected void dispatched(
            PostageThread state, Object self, String method, String descriptor, int classNumber, int number) {
        try {
            inner.enters(state, self, method, descriptor, classNumber, number);
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    @Override
    protected void leavesHandler(PostageThread state, boolean thrown) {
        Request request = (Request) state.requestSlice.request;
        if (thrown) {
            request.fail();
        }
        request.finish();
        pauses(state);
    }

    /** Ends the invocations inside one, unless that has ended itself. */
    private void unwindTo(PostageThread state, PostageExecution outer) {
        int inner = 0;
        for (PostageExecution open = state.currentInvocation; open != outer; open = open.around, inner++) {
            if (open == null) {
                return;
            }
        }
        try {
            for (; inner > 0; inner--) {
                invocations.leaves(state, false);
            }
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    /**
     * Warns of an unsupported version of a framework. Only the agent's own messages are quoted: those of a framework
     * may hold a client's data, and differ with each request.
     */
    private void unsupported(HookedCall call, Throwable cause) {
        String reason = cause.getClass() == IllegalStateException.class
                ? cause.getMessage()
                : cause.getClass().getSimpleName() + " in " + call.method();
        libraries.warn("Postage does not support this version of " + hooks.frameworkOf(call.hook) + ": " + reason
                + ", so its requests may be missing or misnamed.");
    }

    private void failed(Throwable cause) {
        coverage.failed("(a request)", "its cost could not be counted separately: " + cause);
    }
}
